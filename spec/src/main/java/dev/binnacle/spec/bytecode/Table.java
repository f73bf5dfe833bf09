package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.choose;
import static dev.binnacle.spec.smt.Exprs.equal;

import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The content of a {@link Location}: a value for each object, or each object and index. It never changes. */
public final class Table {
    private final Function<List<Expr>, Expr> values;
    private final Map<List<Expr>, Expr> known = new HashMap<>();

    public Table(Function<List<Expr>, Expr> values) {
        this.values = values;
    }

    public Expr at(List<Expr> key) {
        Expr value = known.get(key);
        if (value == null) {
            value = values.apply(key);
            known.put(key, value);
        }
        return value;
    }

    /** A table with other values for the keys that start with {@code prefix}. */
    public Table with(List<Expr> prefix, Function<List<Expr>, Expr> changed) {
        return new Table(key -> {
            List<Expr> equalities = new ArrayList<>();
            for (int i = 0; i < prefix.size(); i++) {
                equalities.add(equal(key.get(i), prefix.get(i)));
            }
            Expr isChanged = and(equalities);
            if (isChanged.isTrue() || isChanged.isFalse()) {
                return isChanged.isTrue() ? changed.apply(key) : at(key);
            }
            return choose(isChanged, changed.apply(key), at(key));
        });
    }
}
