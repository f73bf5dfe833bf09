"""Proves theorems 1 to 11 a second time, with the solver cvc5 and without any other code of Binnacle.

Each model has an invariant. This program asks whether the invariant holds at first, whether every action keeps it, and
whether it implies the theorems. Only the answer "unsat" to the opposite counts, and cvc5 checks its own proof of that.
docs/internals/proof.md describes the language of the models. Exits with 0 only if everything is as expected.
"""

import argparse
import copy
import itertools
import re
import sys
from collections import deque
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import cvc5

THEOREMS = {
    "raft": "ElectionSafety LogMatching LeaderCompleteness StateMachineSafety ReadsLinearizable CommittedEntriesAgree",
    "keyspace": "AnswersAreSequential RealTimeOrder",
    "watch": "Ordered Reliable NotTooEarly",
    "lease": "LeaseKept",
    "permissions": "ReadsAllowed NewRulesApply ChangesAllowed EventsAllowed WatchEnds RefusalsJustified WatchLasts",
    "founding": "OneCluster OneIdentity",
}
FOLDER = Path(__file__).parent / "src/main/resources/dev/binnacle/spec/proof"

# Ways to search for a proof. Their limits count work, not time, so every machine gets the same result.
STRATEGIES = (
    "enum-inst=true rlimit=100000",
    "finite-model-find=true rlimit=1000000",
    "mbqi=true rlimit=1000000",
    "enum-inst=true enum-inst-interleave=true rlimit=5000000",
)

type Tree = Any  # a word, or a list of trees
type Value = tuple[str, str]  # a term of SMT-LIB, and its sort
type Names = dict[str, Value]


class Refusal(Exception):
    """The text is not a model with the expected theorems."""


# ---- 1. Reading


def read(path: Path) -> list[Tree]:
    """The S-expressions of a file, without comments and quoted explanations."""
    stack: list[list[Tree]] = [[]]
    for token in re.findall(r';.*|"[^"]*"|[()]|[^\s()";]+', path.read_text(encoding="utf-8")):
        if token == "(":
            stack.append([])
        elif token == ")":
            stack[-2].append(stack.pop())
        elif token[0] not in ';"':
            stack[-1].append(token)
    (declarations,) = stack
    return declarations


def select(trees: list[Tree], *kinds: str) -> list[Tree]:
    """The contents of the lists that begin with one of these words."""
    return [tree[1:] for tree in trees if tree[0] in kinds]


def allow_only(trees: list[Tree], kinds: str) -> None:
    if unknown := {tree[0] for tree in trees} - set(kinds.split()):
        raise Refusal(f"unknown words: {sorted(unknown)}")


def formulas_by_name(trees: list[Tree], *kinds: str) -> dict[str, Tree]:
    """A clause (using ...) is only a hint for Z3."""
    found = select(trees, *kinds)
    formulas = {name: ["and", *(part for part in parts if part[0] != "using")] for name, *parts in found}
    if len(formulas) != len(found):
        raise Refusal(f"two formulas of the kinds {kinds} have the same name")
    return formulas


# ---- 2. The meaning of a model, as SMT-LIB


def sorted_list(values: Collection[Value]) -> str:
    return "(" + " ".join(f"({name} {sort})" for name, sort in values) + ")"


def quantify(quantifier: str, values: Collection[Value], body: str) -> str:
    return f"({quantifier} {sorted_list(values)} {body})" if values else body


class Model:
    """A state is a set of relations. `now.R` is the relation R before a step, and `next.R` is R after it."""

    def __init__(self, trees: list[Tree]) -> None:
        # "hide", "size" and "world" serve Z3 and the runs with concrete values.
        allow_only(
            trees,
            "sort order variables constant function fixed relation ghost define "
            "axiom init action invariant safety corollary hide size world",
        )
        self.trees = trees
        self.numbers = itertools.count()
        self.sort_of = {name: sort for sort, *names in select(trees, "variables") for name in names}
        self.constants = dict(select(trees, "constant"))
        self.functions = {name: sorts for name, *sorts in select(trees, "function")}
        self.definitions = {name: (parameters, body) for (name, *parameters), body in select(trees, "define")}
        self.state = {  # a column (ghost SORT...) stands for these sorts
            name: [sort for column in columns for sort in ([column] if isinstance(column, str) else column[1:])]
            for name, *columns in select(trees, "relation", "ghost")
        }

    def variable(self, name: str) -> Value:
        """A new variable. Its sort follows from its name without the digits at the end."""
        return f"v{next(self.numbers)}", self.sort_of[name.rstrip("0123456789")]

    def term(self, tree: Tree, names: Names, free: Names | None) -> Value:
        """Adds an unknown variable to `free`. Where that is None, every variable must be known."""
        if isinstance(tree, list):
            function, argument = tree
            return f"({function} {self.term(argument, names, free)[0]})", self.functions[function][1]
        if tree in self.constants:
            return tree, self.constants[tree]
        if tree in names:
            return names[tree]
        if free is None:
            raise Refusal(f"the variable {tree} has no value")
        return free.setdefault(tree, self.variable(tree))

    def formula(self, tree: Tree, names: Names, free: Names | None, changed: Collection[str] = ()) -> str:
        """Reads the relations in `changed` after the step, and the others before it."""
        head, *rest = tree
        if head in ("forall", "exists"):
            bound = {name: self.variable(name) for name in rest[0]}
            return quantify(head, bound.values(), self.formula(["and", *rest[1:]], names | bound, free, changed))
        if head in ("and", "or", "not", "=>", "iff"):
            parts = " ".join(self.formula(part, names, free, changed) for part in rest)
            operator = {"and": "and true true", "or": "or false false", "iff": "="}.get(head, head)
            return f"({operator} {parts})"
        values = [self.term(argument, names, free) for argument in rest]
        if head in self.definitions:
            parameters, body = self.definitions[head]
            return self.formula(body, dict(zip(parameters, values, strict=True)), None, changed)
        if head in ("=", "<=", "<"):
            (left, sort), (right, _) = values
            at_most, less = f"(le.{sort} {left} {right})", f"(not (le.{sort} {right} {left}))"
            return {"=": f"(= {left} {right})", "<=": at_most, "<": less}[head]
        return f"({'next' if head in changed else 'now'}.{head} {' '.join(name for name, _ in values)})"

    def closed(self, tree: Tree, names: Names, changed: Collection[str] = ()) -> str:
        """A variable that is neither a parameter nor bound stands for all values."""
        free: Names = {}
        body = self.formula(tree, names, free, changed)
        return quantify("forall", free.values(), body)

    def matches(self, update: Tree, columns: list[Value], names: Names) -> str:
        """Whether ((RELATION pattern...) condition...) applies to the fact with these columns."""
        (_, *patterns), *conditions = update
        names, equations = dict(names), []
        for pattern, column in zip(patterns, columns, strict=True):
            if isinstance(pattern, str) and pattern not in names and pattern not in self.constants:
                if pattern != "_":
                    names[pattern] = column
            else:
                equations.append(f"(= {column[0]} {self.term(pattern, names, None)[0]})")
        return f"(and true {' '.join(equations)} {self.formula(['and', *conditions], names, None)})"

    def effect(self, relation: str, clauses: list[Tree], names: Names, is_first: bool) -> str:
        """A fact holds after a step if it is added, or if it held before and is not deleted."""
        columns = [(f"c{position}", sort) for position, sort in enumerate(self.state[relation])]

        def any_update(kind: str) -> str:
            updates = [update for update in select(clauses, kind) if update[0][0] == relation]
            return f"(or false false {' '.join(self.matches(update, columns, names) for update in updates)})"

        before = "false" if is_first else f"(now.{relation} {' '.join(name for name, _ in columns)})"
        after = f"(or {any_update('add')} (and {before} (not {any_update('delete')})))"
        return f"(define-fun next.{relation} {sorted_list(columns)} Bool {after})"

    def vocabulary(self) -> list[str]:
        relations = self.state | {name: sorts for name, *sorts in select(self.trees, "fixed")}
        return [
            *(f"(declare-sort {sort} 0)" for sorts in select(self.trees, "sort") for sort in sorts),
            *(f"(declare-fun le.{s} ({s} {s}) Bool)" for sorts in select(self.trees, "order") for s in sorts),
            *(f"(declare-const {name} {sort})" for name, sort in self.constants.items()),
            *(f"(declare-fun {name} ({argument}) {result})" for name, (argument, result) in self.functions.items()),
            *(f"(declare-fun now.{name} ({' '.join(sorts)}) Bool)" for name, sorts in relations.items()),
        ]

    def axioms(self) -> dict[str, str]:
        axioms = {name: self.closed(tree, {}) for name, tree in formulas_by_name(self.trees, "axiom").items()}
        if any(f"(now.{relation} " in axiom for axiom in axioms.values() for relation in self.state):
            raise Refusal("an axiom speaks of the state, and so assumes what must be proved")
        for sort in itertools.chain(*select(self.trees, "order")):
            le, two = f"le.{sort}", f"(a {sort}) (b {sort})"
            axioms[f"{sort}-total"] = f"(forall ({two}) (or ({le} a b) ({le} b a)))"
            axioms[f"{sort}-antisymmetric"] = f"(forall ({two}) (=> (and ({le} a b) ({le} b a)) (= a b)))"
            axioms[f"{sort}-transitive"] = f"(forall ({two} (c {sort})) (=> (and ({le} a b) ({le} b c)) ({le} a c)))"
        return axioms


# ---- 3. What must be proved


@dataclass(frozen=True)
class Goal:
    name: str
    context: list[str]  # commands that every attempt gets
    premises: dict[str, str]  # formulas that an attempt may use
    claim: str


def goals_of(model: Model, theorems: list[str]) -> Iterator[Goal]:
    if missing := [name for name in theorems if name not in formulas_by_name(model.trees, "safety")]:
        raise Refusal(f"the model lacks the theorems {missing}")
    vocabulary, axioms = model.vocabulary(), model.axioms()
    invariant = formulas_by_name(model.trees, "invariant")

    (first_updates,) = select(model.trees, "init")
    allow_only(first_updates, "add")
    first_state = [model.effect(relation, first_updates, {}, is_first=True) for relation in model.state]
    for name, tree in invariant.items():
        yield Goal(f"init/{name}", vocabulary + first_state, axioms, model.closed(tree, {}, model.state))

    known = axioms | {name: model.closed(tree, {}) for name, tree in invariant.items()}
    for name, tree in formulas_by_name(model.trees, "safety", "corollary").items():
        yield Goal(f"safety/{name}", vocabulary, known, model.closed(tree, {}))

    for action, parameters, *clauses in select(model.trees, "action"):
        allow_only(clauses, "require lemma add delete")
        names = {parameter: model.variable(parameter) for parameter in parameters}
        changed = sorted({update[0][0] for update in select(clauses, "add", "delete")})
        context = [
            *vocabulary,
            *(f"(declare-const {name} {sort})" for name, sort in names.values()),
            *(model.effect(relation, clauses, names, is_first=False) for relation in changed),
            *(f"(assert {model.closed(guard, names)})" for guard in itertools.chain(*select(clauses, "require"))),
        ]
        premises = known
        for name, tree in formulas_by_name(clauses, "lemma").items():  # each may use those before it
            yield Goal(f"{action}/{name}", context, premises, model.closed(tree, names))
            premises = premises | {name: model.closed(tree, names)}
        for name, tree in invariant.items():
            claim = model.closed(tree, {}, changed)
            if "(next." in claim:  # otherwise the action changes nothing of which the formula speaks
                yield Goal(f"{action}/{name}", context, premises, claim)


# ---- 4. Asking the solver


def answer(commands: list[str]) -> str:
    """Returns "sat", "unsat" or "unknown"."""
    for strategy in STRATEGIES:
        solver = cvc5.Solver(cvc5.TermManager())
        for option in [*strategy.split(), "check-proofs=true"]:
            solver.setOption(*option.split("="))
        parser = cvc5.InputParser(solver)
        parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, "\n".join(["(set-logic UF)", *commands]), "goal")
        while not (command := parser.nextCommand()).isNull():
            if output := command.invoke(solver, parser.getSymbolManager()):
                raise RuntimeError(f"cvc5 rejects {command}: {output}")
        if not (result := solver.checkSat()).isUnknown():
            return str(result)
    return "unknown"


def is_proved(goal: Goal, hints: dict[str, list[str]]) -> bool:
    """A hint names the premises that have sufficed before. A wrong hint can only make a proof fail."""
    used = [goal.premises[name] for name in hints.get(goal.name, goal.premises) if name in goal.premises]
    return answer([*goal.context, *(f"(assert {each})" for each in [*used, f"(not {goal.claim})"])]) == "unsat"


def read_hints(path: Path) -> dict[str, list[str]]:
    lines = path.read_text(encoding="utf-8").splitlines()
    return {goal: premises.split() for goal, premises in (line.split(":") for line in lines)}


def check_model(name: str, trees: list[Tree], hints: dict[str, list[str]]) -> bool:
    model = Model(trees)
    goals = list(goals_of(model, THEOREMS[name].split()))
    failures = [f"not proved: {goal.name}" for goal in goals if not is_proved(goal, hints)]
    if answer([*model.vocabulary(), *(f"(assert {axiom})" for axiom in model.axioms().values())]) != "sat":
        failures.append("the axioms may contradict each other")
    print(*failures, f"{name}: {len(goals)} goals, {len(failures)} failures", sep="\n", flush=True)
    return not failures


# ---- 5. Showing that this program can fail. No theorem rests on this part.


def apply_edit(trees: list[Tree], name: str, part: Tree, *replacement: Tree) -> None:
    """Replaces the outermost and then the first occurrence of a part in the declaration with this name."""
    places = deque(tree for tree in trees if any(word == name or word[:1] == [name] for word in tree[:2]))
    while places:
        place = places.popleft()
        if part in place:
            position = place.index(part)
            place[position : position + 1] = replacement
            return
        places.extend(child for child in place if isinstance(child, list))
    raise Refusal(f"{name} has no part {part}")


def check_mutants(name: str, trees: list[Tree], hints: dict[str, list[str]], mutants: list[Tree]) -> bool:
    """The goal that a mutant names must be proved without the mistake, and not with it."""
    theorems, missed = THEOREMS[name].split(), []
    original = {goal.name: goal for goal in goals_of(Model(trees), theorems)}
    for _, mutant, *clauses in mutants:
        changed = copy.deepcopy(trees)
        for edit in select(clauses, "drop", "replace"):
            apply_edit(changed, *edit)
        broken = "/".join(*select(clauses, "breaks"))
        (goal,) = (goal for goal in goals_of(Model(changed), theorems) if goal.name == broken)
        if is_proved(goal, hints) or (broken in original and not is_proved(original[broken], hints)):
            missed.append(f"not refused: the mutant {mutant}")
    for theorem in theorems:
        try:
            list(goals_of(Model([tree for tree in trees if tree[:2] != ["safety", theorem]]), theorems))
            missed.append(f"not refused: a model without {theorem}")
        except Refusal:
            pass  # as expected
    summary = f"{name}: {len(mutants)} mutants and {len(theorems)} missing theorems, {len(missed)} not refused"
    print(*missed, summary, sep="\n", flush=True)
    return not missed


def main() -> int:
    parser = argparse.ArgumentParser(prog="spec/recheck", description=__doc__)
    parser.add_argument("models", nargs="*", choices=THEOREMS, help="default: all")
    parser.add_argument("--mutants", action="store_true", help="check that each planted mistake is refused")
    parser.add_argument("--folder", type=Path, default=FOLDER, help="read the models from there")
    arguments = parser.parse_args()
    results = []
    for name in arguments.models or THEOREMS:
        try:
            trees, hints = read(arguments.folder / f"{name}.proof"), read_hints(arguments.folder / f"{name}.premises")
            if arguments.mutants:
                results.append(check_mutants(name, trees, hints, read(arguments.folder / f"{name}-mutants.proof")))
            else:
                results.append(check_model(name, trees, hints))
        except (Refusal, OSError) as refusal:
            print(f"{name}: {refusal}")
            results.append(False)
    print("recheck:", "PASSED" if all(results) else "FAILED")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
