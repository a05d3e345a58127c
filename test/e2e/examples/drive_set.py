"""Tests a replicated set against the traces that `holds runs observed-remove-set` exports."""
import copy, json, pathlib, sys


class Replica:  # the implementation
    def __init__(self, name):
        self.name, self.count, self.tags, self.gone = name, 0, set(), set()

    def add(self, element):
        self.count += 1
        self.tags.add((element, self.name, self.count))

    def remove(self, element):
        old = {tag for tag in self.tags if tag[0] == element}
        self.tags -= old
        self.gone |= old

    def merge(self, other):
        self.gone |= other.gone
        self.tags = (self.tags | other.tags) - self.gone


for path in sorted(pathlib.Path(sys.argv[1]).glob("run-*[0-9].json")):
    run = json.loads(path.read_text(encoding="utf-8"))
    state = dict(run["initial"])
    replicas = {name: Replica(name) for name in run["processes"]}
    sent = {}  # snapshots, by the step that sent them
    for number, step in enumerate(run["steps"], 1):
        transition = step["transition"]
        replica = replicas[transition["process"]]
        match transition.get("action", transition["kind"]):
            case "add":
                replica.add(step["choice"])
            case "remove":
                replica.remove(step["choice"])
            case "gossip":
                sent[number] = copy.deepcopy(replica)
            case "deliver":
                replica.merge(sent[step["sentAt"]])
        state.update(step["changed"])
        for name, replica in replicas.items():
            expected = {tag["element"] for tag in state[name]["copy"]["tags"]["#set"]}
            found = {element for element, *_ in replica.tags}
            assert found == expected, f"{path.name}, step {number}: {name} has {found}, not {expected}"
    print(path.name, "ok")
