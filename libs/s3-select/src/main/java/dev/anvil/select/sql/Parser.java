package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.select.sql.Lexer.Kind;
import dev.anvil.select.sql.Lexer.Token;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses a SELECT statement by recursive descent, with one method for each level of precedence. Each level of
 * parentheses or functions needs stack during parsing and evaluation, so their number is limited.
 */
final class Parser {
    private static final int MAX_DEPTH = 64;

    private static final String TABLE = "S3Object";

    /** Words that end an expression, so they cannot be an alias without AS. */
    private static final Set<String> CLAUSES = Set.of("FROM", "WHERE", "LIMIT", "AS", "ORDER", "GROUP", "JOIN");

    private static final Map<String, BinaryOperator<Value>> COMPARISONS = Map.of(
            "=", Comparison.EQUAL::apply,
            "<>", Comparison.NOT_EQUAL::apply,
            "!=", Comparison.NOT_EQUAL::apply,
            "<", Comparison.LESS::apply,
            "<=", Comparison.LESS_OR_EQUAL::apply,
            ">", Comparison.GREATER::apply,
            ">=", Comparison.GREATER_OR_EQUAL::apply);

    private static final Map<String, BinaryOperator<Value>> PRODUCTS =
            Map.of("*", Arithmetic.MULTIPLY::apply, "/", Arithmetic.DIVIDE::apply, "%", Arithmetic.REMAINDER::apply);

    private final Lexer lexer;
    private final Instant now;
    private final WorkLimit evaluationLimit = new WorkLimit();
    private final Map<String, BinaryOperator<Value>> sums =
            Map.of("+", Arithmetic.ADD::apply, "-", Arithmetic.SUBTRACT::apply, "||", this::concatenate);
    private final List<Attribute> attributes = new ArrayList<>();
    private final List<Aggregate> aggregates = new ArrayList<>();
    /** The names by which attributes can refer to the record. */
    private final List<AttributePath.Step.Name> sourceNames = new ArrayList<>();

    private Token token;
    private int depth;
    private boolean insideAggregate;
    /** Whether the SELECT list refers to an attribute outside of aggregate functions. */
    private boolean selectsAttribute;

    Parser(String expression, Instant now) {
        this.lexer = new Lexer(expression);
        this.now = now;
        this.token = lexer.next();
    }

    private record Constant(Value value) implements Expression {
        @Override
        public Value evaluate(Row row) {
            return value;
        }
    }

    /** A reference to a value in the record. It is resolved after the FROM clause, which defines the alias. */
    private static final class Attribute implements Expression {
        private final WorkLimit evaluationLimit;
        private AttributePath path;

        Attribute(AttributePath path, WorkLimit evaluationLimit) {
            this.path = path;
            this.evaluationLimit = evaluationLimit;
        }

        void removePrefix(List<AttributePath.Step.Name> names) {
            if (path.steps().getFirst() instanceof AttributePath.Step.Name first
                    && names.stream().anyMatch(name -> first.matches(name.text()))) {
                path = path.withoutFirst();
            }
        }

        @Override
        public Value evaluate(Row row) {
            return evaluationLimit.add(row.get(path, evaluationLimit));
        }
    }

    Query parse() {
        if (!accept("SELECT")) {
            throw new S3ErrorException(S3ErrorCode.UNSUPPORTED_SQL_OPERATION);
        }
        List<Query.Projection> projections = accept("*") ? null : projections();
        if (!aggregates.isEmpty() && selectsAttribute) {
            throw new S3ErrorException(
                    S3ErrorCode.UNSUPPORTED_SQL_STRUCTURE,
                    "The SELECT list contains columns and aggregate functions, but GROUP BY is not supported.");
        }
        expect("FROM");
        AttributePath source = source();
        int selected = aggregates.size();
        Expression condition = accept("WHERE") ? expression() : null;
        if (aggregates.size() > selected) {
            throw new S3ErrorException(
                    S3ErrorCode.UNSUPPORTED_SQL_STRUCTURE, "WHERE cannot contain aggregate functions.");
        }
        long maxResults = accept("LIMIT") ? integer() : Long.MAX_VALUE;
        accept(";");
        if (token.kind() != Kind.END) {
            throw unexpected("the end of the statement");
        }
        attributes.forEach(attribute -> attribute.removePrefix(sourceNames));
        return new Query(source, projections, condition, aggregates, maxResults, evaluationLimit);
    }

    private List<Query.Projection> projections() {
        List<Query.Projection> projections = new ArrayList<>();
        do {
            Expression expression = expression();
            String name = accept("AS") || isAlias() ? name().text() : nameOf(expression, projections.size() + 1);
            projections.add(new Query.Projection(name, expression));
        } while (accept(","));
        return projections;
    }

    private boolean isAlias() {
        return token.kind() == Kind.QUOTED_NAME
                || token.kind() == Kind.WORD && !CLAUSES.contains(token.text().toUpperCase(Locale.ROOT));
    }

    private static String nameOf(Expression expression, int position) {
        return expression instanceof Attribute attribute
                        && attribute.path.steps().getLast() instanceof AttributePath.Step.Name name
                ? name.text()
                : "_" + position;
    }

    /** Parses {@code S3Object[*].path AS alias} and returns the path. */
    private AttributePath source() {
        if (!name().matches(TABLE)) {
            throw new S3ErrorException(S3ErrorCode.INVALID_DATA_SOURCE);
        }
        List<AttributePath.Step> steps = steps(true);
        // The first wildcard stands for the documents of the object.
        if (!steps.isEmpty() && steps.getFirst() instanceof AttributePath.Step.Wildcard) {
            steps.removeFirst();
        }
        if (accept("AS") || isAlias()) {
            sourceNames.add(name());
        } else {
            sourceNames.add(new AttributePath.Step.Name(TABLE, false));
            if (!steps.isEmpty() && steps.getLast() instanceof AttributePath.Step.Name last) {
                sourceNames.add(last);
            }
        }
        if (token.is(",") || token.is("JOIN")) {
            throw new S3ErrorException(S3ErrorCode.UNSUPPORTED_SQL_STRUCTURE, "Joins are not supported.");
        }
        return new AttributePath(steps);
    }

    private List<AttributePath.Step> steps(boolean wildcards) {
        List<AttributePath.Step> steps = new ArrayList<>();
        while (token.is(".") || token.is("[")) {
            steps.add(step(wildcards));
            if (steps.size() > MAX_DEPTH) {
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_KEY_PATH,
                        "A path in the SQL expression has more than " + MAX_DEPTH + " steps.");
            }
        }
        return steps;
    }

    private AttributePath.Step step(boolean wildcards) {
        if (accept(".")) {
            return wildcards && accept("*") ? new AttributePath.Step.Wildcard() : name();
        }
        expect("[");
        AttributePath.Step step;
        if (wildcards && accept("*")) {
            step = new AttributePath.Step.Wildcard();
        } else if (token.kind() == Kind.TEXT) {
            step = new AttributePath.Step.Name(next().text(), true);
        } else {
            step = new AttributePath.Step.Index(Math.toIntExact(Math.min(integer(), Integer.MAX_VALUE)));
        }
        expect("]");
        return step;
    }

    private Expression expression() {
        if (++depth > MAX_DEPTH) {
            throw new S3ErrorException(
                    S3ErrorCode.UNSUPPORTED_SQL_STRUCTURE,
                    "The SQL expression has more than " + MAX_DEPTH + " nested levels.");
        }
        List<Expression> operands = new ArrayList<>();
        do {
            operands.add(conjunction());
        } while (accept("OR"));
        depth--;
        return LogicalOperators.or(operands);
    }

    private Expression conjunction() {
        List<Expression> operands = new ArrayList<>();
        do {
            operands.add(negation());
        } while (accept("AND"));
        return LogicalOperators.and(operands);
    }

    private Expression negation() {
        int negations = 0;
        while (accept("NOT")) {
            negations++;
        }
        Expression operand = operators(COMPARISONS, this::predicate);
        if (negations == 0) {
            return operand;
        }
        boolean negated = negations % 2 == 1;
        return row -> {
            Value opposite = LogicalOperators.not(operand.evaluate(row));
            return negated ? opposite : LogicalOperators.not(opposite);
        };
    }

    /** Parses operands that are separated by operators of the same precedence. */
    private Expression operators(Map<String, BinaryOperator<Value>> operators, Supplier<Expression> operand) {
        Expression first = operand.get();
        List<Expression.Operation> operations = new ArrayList<>();
        while (true) {
            BinaryOperator<Value> operator = token.kind() == Kind.SYMBOL ? operators.get(token.text()) : null;
            if (operator == null) {
                return Expression.chain(first, operations);
            }
            next();
            Expression right = operand.get();
            operations.add((left, row) -> operator.apply(left, right.evaluate(row)));
        }
    }

    private Expression sum() {
        return operators(sums, () -> operators(PRODUCTS, this::factor));
    }

    private Value concatenate(Value left, Value right) {
        return evaluationLimit.addCopy(Functions.concatenate(left, right));
    }

    private Expression predicate() {
        Expression first = sum();
        List<Expression.Operation> operations = new ArrayList<>();
        while (true) {
            if (accept("IS")) {
                boolean negated = accept("NOT");
                boolean missing = accept("MISSING");
                if (!missing) {
                    expect("NULL");
                }
                operations.add((value, _) -> new Value.Bool(
                        (missing ? value == Value.Absent.MISSING : value instanceof Value.Absent) != negated));
                continue;
            }
            boolean negated = accept("NOT");
            Expression.Operation operation;
            if (accept("BETWEEN")) {
                operation = between();
            } else if (accept("IN")) {
                operation = in();
            } else if (accept("LIKE")) {
                operation = like();
            } else if (negated) {
                throw unexpected("BETWEEN, IN or LIKE");
            } else {
                return Expression.chain(first, operations);
            }
            operations.add(negated ? (value, row) -> LogicalOperators.not(operation.apply(value, row)) : operation);
        }
    }

    private Expression.Operation between() {
        Expression from = sum();
        expect("AND");
        Expression to = sum();
        return (value, row) -> LogicalOperators.and(
                Comparison.GREATER_OR_EQUAL.apply(value, from.evaluate(row)),
                Comparison.LESS_OR_EQUAL.apply(value, to.evaluate(row)));
    }

    private Expression.Operation in() {
        expect("(");
        List<Expression> candidates = arguments();
        return (value, row) -> {
            Value result = new Value.Bool(false);
            for (Expression candidate : candidates) {
                Value equal = Comparison.EQUAL.apply(value, candidate.evaluate(row));
                if (LogicalOperators.isTrue(equal)) {
                    return equal;
                }
                result = equal instanceof Value.Absent ? equal : result;
            }
            return result;
        };
    }

    private Expression.Operation like() {
        Expression pattern = sum();
        Expression escape = accept("ESCAPE") ? sum() : constant(new Value.Text(""));
        // Patterns from columns are not kept, because a record can contain long ones, and the next record has others.
        LikePattern parsed =
                pattern instanceof Constant(Value.Text source) && escape instanceof Constant(Value.Text escaped)
                        ? LikePattern.of(source.value(), escaped.value())
                        : null;
        return (left, row) -> {
            Value source = pattern.evaluate(row);
            Value escaped = escape.evaluate(row);
            if (left instanceof Value.Absent || source instanceof Value.Absent || escaped instanceof Value.Absent) {
                return Value.Absent.NULL;
            }
            if (!(left instanceof Value.Text text
                    && source instanceof Value.Text sourceText
                    && escaped instanceof Value.Text escapeText)) {
                throw new S3ErrorException(S3ErrorCode.LIKE_INVALID_INPUTS, "The arguments of LIKE must be strings.");
            }
            LikePattern current = parsed == null ? LikePattern.of(sourceText.value(), escapeText.value()) : parsed;
            return new Value.Bool(current.matches(text.value(), evaluationLimit));
        };
    }

    private Expression factor() {
        boolean negative = false;
        while (token.is("-") || token.is("+")) {
            negative ^= next().is("-");
        }
        Expression operand = primary();
        return negative ? row -> Arithmetic.SUBTRACT.apply(new Value.Int(0), operand.evaluate(row)) : operand;
    }

    private Expression primary() {
        Token first = next();
        return switch (first.kind()) {
            case TEXT -> constant(new Value.Text(first.text()));
            case NUMBER -> constant(literal(Arithmetic.parse(first.text()), first));
            case ION -> constant(ionLiteral(first));
            case QUOTED_NAME -> attribute(new AttributePath.Step.Name(first.text(), true));
            case WORD -> word(first);
            case SYMBOL, END -> {
                if (!first.is("(")) {
                    throw unexpected("an expression", first);
                }
                Expression inner = expression();
                expect(")");
                yield inner;
            }
        };
    }

    private static Expression constant(Value value) {
        return new Constant(value);
    }

    private static Value literal(@Nullable Value value, Token source) {
        if (value == null) {
            throw new S3ErrorException(
                    S3ErrorCode.LEXER_INVALID_LITERAL,
                    "The SQL expression contains an invalid literal: " + source.excerpt());
        }
        return value;
    }

    private static Value ionLiteral(Token source) {
        String text = source.text().strip();
        if (text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")) {
            return new Value.Text(text.substring(1, text.length() - 1));
        }
        Value value = text.equals("null") ? Value.Absent.NULL : DataType.BOOL.convert(new Value.Text(text));
        value = value == null ? Arithmetic.parse(text) : value;
        return literal(value == null ? Timestamp.parse(text) : value, source);
    }

    private Expression word(Token word) {
        String name = word.text().toUpperCase(Locale.ROOT);
        if (accept("(")) {
            return name.equals("CAST") ? cast() : function(name);
        }
        return switch (name) {
            case "NULL" -> constant(Value.Absent.NULL);
            case "MISSING" -> constant(Value.Absent.MISSING);
            case "TRUE" -> constant(new Value.Bool(true));
            case "FALSE" -> constant(new Value.Bool(false));
            case "CASE" -> caseExpression();
            default -> {
                if (CLAUSES.contains(name)) {
                    throw unexpected("an expression", word);
                }
                yield attribute(new AttributePath.Step.Name(word.text(), false));
            }
        };
    }

    private Expression attribute(AttributePath.Step.Name first) {
        List<AttributePath.Step> steps = new ArrayList<>();
        steps.add(first);
        steps.addAll(steps(false));
        Attribute attribute = new Attribute(new AttributePath(steps), evaluationLimit);
        attributes.add(attribute);
        selectsAttribute |= !insideAggregate;
        return attribute;
    }

    private Expression caseExpression() {
        Expression compared = token.is("WHEN") ? null : expression();
        List<Expression> conditions = new ArrayList<>();
        List<Expression> results = new ArrayList<>();
        expect("WHEN");
        do {
            conditions.add(expression());
            expect("THEN");
            results.add(expression());
        } while (accept("WHEN"));
        Expression otherwise = accept("ELSE") ? expression() : constant(Value.Absent.NULL);
        expect("END");
        return row -> {
            // Only once, because the time would otherwise grow exponentially with the depth.
            Value value = compared == null ? null : compared.evaluate(row);
            for (int i = 0; i < conditions.size(); i++) {
                Value condition = conditions.get(i).evaluate(row);
                if (LogicalOperators.isTrue(value == null ? condition : Comparison.EQUAL.apply(value, condition))) {
                    return results.get(i).evaluate(row);
                }
            }
            return otherwise.evaluate(row);
        };
    }

    private Expression cast() {
        Expression operand = expression();
        expect("AS");
        Token name = next();
        DataType type = DataType.of(name.text())
                .orElseThrow(() -> new S3ErrorException(
                        S3ErrorCode.INVALID_DATA_TYPE,
                        "The SQL expression contains an invalid data type: " + name.excerpt()));
        if (accept("(")) {
            // The precision of DECIMAL has no effect.
            arguments();
        }
        expect(")");
        return row -> evaluationLimit.addCopy(type.cast(operand.evaluate(row)));
    }

    private Expression call(List<Expression> arguments, Functions.Function function) {
        return Functions.call(arguments, values -> evaluationLimit.addCopy(function.apply(values)));
    }

    /** Parses the arguments after the left parenthesis. */
    private Expression function(String name) {
        return switch (name) {
            case "COUNT", "SUM", "AVG", "MIN", "MAX" -> aggregate(Aggregate.Function.valueOf(name));
            case "EXTRACT" -> extract();
            case "TRIM" -> trim();
            case "SUBSTRING" -> substring();
            case "DATE_ADD", "DATE_DIFF" -> {
                ChronoUnit unit = datePart().unit;
                if (unit == null) {
                    throw unexpected("a date part");
                }
                expect(",");
                yield call(
                        arguments(2, 2),
                        name.equals("DATE_ADD")
                                ? values -> Functions.dateAdd(unit, values.get(0), values.get(1))
                                : values -> Functions.dateDiff(unit, values.get(0), values.get(1)));
            }
            case "CHAR_LENGTH", "CHARACTER_LENGTH" ->
                call(arguments(1, 1), values -> Functions.length(values.getFirst()));
            case "LOWER" -> call(arguments(1, 1), values -> Functions.lower(values.getFirst()));
            case "UPPER" -> call(arguments(1, 1), values -> Functions.upper(values.getFirst()));
            case "TO_TIMESTAMP" -> call(arguments(1, 1), values -> DataType.TIMESTAMP.cast(values.getFirst()));
            case "TO_STRING" -> call(arguments(2, 2), values -> Functions.format(values.getFirst(), values.getLast()));
            case "COALESCE" -> Functions.coalesce(arguments());
            case "NULLIF" -> {
                List<Expression> both = arguments(2, 2);
                yield row -> Functions.nullIf(
                        both.getFirst().evaluate(row), both.getLast().evaluate(row));
            }
            case "UTCNOW" -> {
                expect(")");
                yield constant(Timestamp.of(now.atOffset(ZoneOffset.UTC)));
            }
            // An extension of Ceph: INT(x) is the same as CAST(x AS INT).
            default -> {
                DataType type = DataType.of(name)
                        .orElseThrow(() -> new S3ErrorException(
                                S3ErrorCode.UNSUPPORTED_FUNCTION,
                                "The SQL expression contains an unsupported function: " + name));
                yield call(arguments(1, 1), values -> type.cast(values.getFirst()));
            }
        };
    }

    private Expression aggregate(Aggregate.Function function) {
        if (insideAggregate) {
            throw new S3ErrorException(
                    S3ErrorCode.UNSUPPORTED_SQL_STRUCTURE, "An aggregate function cannot contain another one.");
        }
        insideAggregate = true;
        Expression argument;
        if (function == Aggregate.Function.COUNT && accept("*")) {
            expect(")");
            argument = constant(new Value.Bool(true));
        } else {
            argument = arguments(1, 1).getFirst();
        }
        insideAggregate = false;
        Aggregate aggregate = new Aggregate(function, argument, evaluationLimit);
        aggregates.add(aggregate);
        return aggregate;
    }

    private Expression extract() {
        DatePart part = datePart();
        expect("FROM");
        return call(arguments(1, 1), values -> Functions.extract(part, values.getFirst()));
    }

    /** Parses {@code [[LEADING | TRAILING | BOTH] [characters] FROM] string)}. */
    private Expression trim() {
        Functions.Side side = Functions.Side.BOTH;
        boolean explicit = false;
        for (Functions.Side candidate : Functions.Side.values()) {
            if (!explicit && accept(candidate.name())) {
                side = candidate;
                explicit = true;
            }
        }
        Expression characters = constant(new Value.Text(" "));
        Expression string;
        if (explicit && accept("FROM")) {
            string = expression();
        } else {
            string = expression();
            if (accept("FROM")) {
                characters = string;
                string = expression();
            }
        }
        expect(")");
        Functions.Side from = side;
        return call(List.of(string, characters), values -> Functions.trim(from, values.getFirst(), values.getLast()));
    }

    /** Parses {@code string, start, length)} or {@code string FROM start FOR length)}. */
    private Expression substring() {
        List<Expression> arguments = new ArrayList<>();
        arguments.add(expression());
        if (accept("FROM")) {
            arguments.add(expression());
            if (accept("FOR")) {
                arguments.add(expression());
            }
            expect(")");
        } else {
            expect(",");
            arguments.addAll(arguments(1, 2));
        }
        return call(arguments, Functions::substring);
    }

    private DatePart datePart() {
        Token name = next();
        return Arrays.stream(DatePart.values())
                .filter(part -> name.is(part.name()))
                .findFirst()
                .orElseThrow(() -> unexpected("a date part", name));
    }

    /** Parses expressions up to the right parenthesis. */
    private List<Expression> arguments() {
        List<Expression> arguments = new ArrayList<>();
        do {
            arguments.add(expression());
        } while (accept(","));
        expect(")");
        return arguments;
    }

    private List<Expression> arguments(int min, int max) {
        List<Expression> arguments = arguments();
        if (arguments.size() < min || arguments.size() > max) {
            throw new S3ErrorException(S3ErrorCode.EVALUATOR_INVALID_ARGUMENTS);
        }
        return arguments;
    }

    private long integer() {
        Token number = next();
        if (number.kind() == Kind.NUMBER && Arithmetic.parse(number.text()) instanceof Value.Int integer) {
            return integer.value();
        }
        throw unexpected("an integer", number);
    }

    private AttributePath.Step.Name name() {
        Token name = next();
        if (name.kind() != Kind.WORD && name.kind() != Kind.QUOTED_NAME) {
            throw unexpected("a name", name);
        }
        return new AttributePath.Step.Name(name.text(), name.kind() == Kind.QUOTED_NAME);
    }

    private Token next() {
        Token current = token;
        token = lexer.next();
        return current;
    }

    private boolean accept(String wordOrSymbol) {
        boolean found = token.is(wordOrSymbol);
        if (found) {
            next();
        }
        return found;
    }

    private void expect(String wordOrSymbol) {
        if (!accept(wordOrSymbol)) {
            throw unexpected(wordOrSymbol);
        }
    }

    private S3ErrorException unexpected(String expected) {
        return unexpected(expected, token);
    }

    private static S3ErrorException unexpected(String expected, Token found) {
        return new S3ErrorException(
                S3ErrorCode.PARSE_UNEXPECTED_TOKEN,
                "The SQL expression is invalid: expected " + expected + ", found " + found.excerpt());
    }
}
