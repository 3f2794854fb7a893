package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A parsed SELECT statement. It keeps the state of aggregate functions, so it can be executed once.
 *
 * <p>{@link #apply} is called for each record until {@link #isComplete}, then {@link #finish}.
 */
public final class Query {
    /** An expression in the SELECT list. */
    record Projection(String name, Expression expression) {}

    private static final Row NO_ROW = new Row() {
        @Override
        public Value get(AttributePath path, WorkLimit evaluationLimit) {
            return Value.Absent.MISSING;
        }

        @Override
        public List<Column> columns() {
            return List.of();
        }
    };

    private final AttributePath source;
    /** Null for {@code *}. */
    private final @Nullable List<Projection> projections;

    private final @Nullable Expression condition;
    private final List<Aggregate> aggregates;
    private final long maxResults;
    private final WorkLimit evaluationLimit;
    private long results;

    Query(
            AttributePath source,
            @Nullable List<Projection> projections,
            @Nullable Expression condition,
            List<Aggregate> aggregates,
            long maxResults,
            WorkLimit evaluationLimit) {
        this.source = source;
        this.projections = projections;
        this.condition = condition;
        this.aggregates = aggregates;
        this.maxResults = maxResults;
        this.evaluationLimit = evaluationLimit;
    }

    /** @param now the result of {@code UTCNOW()} */
    public static Query parse(String expression, Instant now) {
        return new Parser(expression, now).parse();
    }

    /** Returns the path in the FROM clause, which selects the records in each JSON document. */
    public AttributePath source() {
        return source;
    }

    /** Returns whether further records cannot change the result. */
    public boolean isComplete() {
        return results >= maxResults;
    }

    /** Returns the result for a record, or empty if there is none. */
    public Optional<List<Row.Column>> apply(Row row) {
        evaluationLimit.startRecord();
        if (condition != null && !LogicalOperators.isTrue(condition.evaluate(row))) {
            return Optional.empty();
        }
        if (!aggregates.isEmpty()) {
            aggregates.forEach(aggregate -> aggregate.add(row));
            return Optional.empty();
        }
        results++;
        return Optional.of(projections == null ? row.columns() : project(row, projections));
    }

    /** Returns the result of the aggregate functions, if there are any. */
    public Optional<List<Row.Column>> finish() {
        return aggregates.isEmpty() || projections == null || isComplete()
                ? Optional.empty()
                : Optional.of(project(NO_ROW, projections));
    }

    private static List<Row.Column> project(Row row, List<Projection> projections) {
        List<Row.Column> columns = new ArrayList<>(projections.size());
        long chars = 0;
        for (Projection projection : projections) {
            Value value = projection.expression().evaluate(row);
            // Before the next one, because all of them are in memory.
            chars += value instanceof Value.Text text ? text.value().length() : 1;
            if (chars > WorkLimit.MAX_TEXT_CHARS) {
                throw new S3ErrorException(S3ErrorCode.OVER_MAX_RECORD_SIZE);
            }
            columns.add(new Row.Column(projection.name(), value));
        }
        return columns;
    }
}
