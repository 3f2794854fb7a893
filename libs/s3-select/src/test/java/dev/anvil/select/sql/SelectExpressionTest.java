package dev.anvil.select.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SelectExpressionTest {
    private static final Instant NOW = Instant.parse("2026-11-20T10:00:00Z");

    /** A record of CSV, whose values are text. */
    private static final Row RECORD =
            row(Map.of("n", "12", "price", "2.50", "name", "Ada", "empty", "", "flag", "true"));

    private static Row row(Map<String, String> values) {
        return new Row() {
            @Override
            public Value get(AttributePath path, WorkLimit evaluationLimit) {
                return path.steps().getFirst() instanceof AttributePath.Step.Name name
                                && values.get(name.text()) != null
                        ? new Value.Text(values.get(name.text()))
                        : Value.Absent.MISSING;
            }

            @Override
            public List<Column> columns() {
                return List.of();
            }
        };
    }

    private static Value evaluate(String expression) {
        return Query.parse("SELECT " + expression + " FROM S3Object", NOW)
                .apply(RECORD)
                .orElseThrow()
                .getFirst()
                .value();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '~',
            value = {
                // Arithmetic.
                "1 + 2 * 3 ; 7",
                "(1 + 2) * 3 ; 9",
                "10 - 3 - 2 ; 5",
                "7 / 2 ; 3",
                "7 % 4 ; 3",
                "7.0 / 2 ; 3.5",
                "-n + 1 ; -11",
                "- - 5 ; 5",
                "n * price ; 30.00",
                "1e2 ; 100",
                "CAST(1 AS FLOAT) / 4 ; 0.25",
                "null + 1 ; ~~",
                "'a' || 'b' || name ; abAda",
                // Comparisons, and coercion of text to the type of the other operand.
                "n = 12 ; true",
                "n > 9 ; true",
                "n > '9' ; false",
                "price = 2.5 ; true",
                "name <> 'Bob' ; true",
                "name = 5 ; false",
                "flag = true ; true",
                "1 < 2 = true ; true",
                "null = null ; ~~",
                // Three-valued logic.
                "null AND false ; false",
                "null AND true ; ~~",
                "null OR true ; true",
                "null OR false ; ~~",
                "NOT null ; ~~",
                "NOT 1 = 2 ; true",
                "NOT NOT true ; true",
                "true OR false AND false ; true",
                // Predicates.
                "n BETWEEN 10 AND 12 ; true",
                "n NOT BETWEEN 10 AND 12 ; false",
                "5 BETWEEN 1 AND null ; ~~",
                "5 BETWEEN 6 AND null ; false",
                "5 BETWEEN null AND 4 ; false",
                "5 BETWEEN null AND 6 ; ~~",
                "n IN (1, 12) ; true",
                "n NOT IN (1, 2) ; true",
                "n IN (1, null) ; ~~",
                "name IS NULL ; false",
                "name IS NOT NULL ; true",
                "other IS NULL ; true",
                "other IS MISSING ; true",
                "null IS MISSING ; false",
                "empty IS NULL ; false",
                "name LIKE 'A%' ; true",
                "name LIKE '_d_' ; true",
                "name LIKE '%d' ; false",
                "name NOT LIKE 'B%' ; true",
                "name LIKE null ; ~~",
                "'50%' LIKE '%!%' ESCAPE '!' ; true",
                "'50a' LIKE '%!%' ESCAPE '!' ; false",
                "'😀' LIKE '_' ; true",
                "'' LIKE '%' ; true",
                "'aXbXc' LIKE 'a%X_' ; true",
                // Conditional functions.
                "CASE WHEN n > 100 THEN 'many' WHEN n > 10 THEN 'some' ELSE 'few' END ; some",
                "CASE name WHEN 'Bob' THEN 1 WHEN 'Ada' THEN 2 END ; 2",
                "CASE name WHEN 'Bob' THEN 1 END ; ~~",
                "COALESCE(null, other, 'x') ; x",
                "COALESCE(missing) ; ~~",
                "NULLIF(1, 1) ; ~~",
                "NULLIF(1.0, 1) ; ~~",
                "NULLIF(1, 2) ; 1",
                "NULLIF(1, null) ; 1",
                // Conversions.
                "CAST(n AS INT) + 1 ; 13",
                "CAST('3.99' AS INTEGER) ; 3",
                "CAST(5 AS STRING) || '!' ; 5!",
                "CAST('TRUE' AS BOOL) ; true",
                "CAST(0 AS BOOL) ; false",
                "CAST('1.50' AS DECIMAL(5, 2)) ; 1.50",
                "INT(n) ; 12",
                // Strings.
                "CHAR_LENGTH('😀a') ; 2",
                "CHARACTER_LENGTH(empty) ; 0",
                "LOWER('ÄB') ; äb",
                "UPPER('äb') ; ÄB",
                "SUBSTRING('123456789', 2) ; 23456789",
                "SUBSTRING('123456789', 0) ; 123456789",
                "SUBSTRING('123456789', -4) ; 123456789",
                "SUBSTRING('123456789', 1, 5) ; 12345",
                "SUBSTRING('123456789' FROM 3 FOR 2) ; 34",
                "SUBSTRING('123456789' FROM 8) ; 89",
                "SUBSTRING('123456789', -1, 4) ; 12",
                "SUBSTRING('123', 9) ; ~~",
                "'[' || TRIM('  a ') || ']' ; [a]",
                "'[' || TRIM(LEADING FROM '  a ') || ']' ; [a ]",
                "'[' || TRIM(TRAILING FROM '  a ') || ']' ; [  a]",
                "TRIM(BOTH '12' FROM '1112211foobar22211122') ; foobar",
                "TRIM('x' FROM 'xax') ; a",
                "'it''s' ; it's",
                // Times.
                "DATE_ADD(year, 5, `2010-01-01T`) ; 2015-01-01",
                "DATE_ADD(month, 1, `2010T`) ; 2010-02T",
                "DATE_ADD(month, 13, `2010T`) ; 2011-02T",
                "DATE_ADD(day, -1, `2017-01-10T`) ; 2017-01-09",
                "DATE_ADD(hour, 1, `2017-01-02T03:04Z`) ; 2017-01-02T04:04Z",
                "DATE_ADD(minute, 1, `2017-01-02T03:04:05.006Z`) ; 2017-01-02T03:05:05.006Z",
                "DATE_DIFF(year, `2010-01-01T`, `2011-01-01T`) ; 1",
                "DATE_DIFF(month, `2010T`, `2010-05T`) ; 4",
                "DATE_DIFF(month, `2011T`, `2010T`) ; -12",
                "DATE_DIFF(day, `2010-01-01T23:00Z`, `2010-01-02T01:00Z`) ; 0",
                "EXTRACT(YEAR FROM `2010-01-01T`) ; 2010",
                "EXTRACT(HOUR FROM `2017-01-02T03:04:05+07:08`) ; 3",
                "EXTRACT(TIMEZONE_HOUR FROM `2017-01-02T03:04:05+07:08`) ; 7",
                "EXTRACT(TIMEZONE_MINUTE FROM `2017-01-02T03:04:05+07:08`) ; 8",
                "TO_STRING(`1969-07-20T20:18Z`, 'MMMM d, y') ; July 20, 1969",
                "TO_STRING(`1969-07-20T20:18Z`, 'MM-d-yy h:m a') ; 07-20-69 8:18 PM",
                "TO_STRING(`1969-07-20T20:18:13Z`, 'y-MM-dd''T''H:m:ssX') ; 1969-07-20T20:18:13Z",
                "TO_TIMESTAMP('2007T') ; 2007T",
                "TO_TIMESTAMP('2007-02-23T12:14:33.079-08:00') ; 2007-02-23T12:14:33.079-08:00",
                "CAST('2007-04-05T14:30Z' AS TIMESTAMP) > `2007T` ; true",
                "UTCNOW() ; 2026-11-20T10:00:00Z",
            })
    void evaluates(String expression, String expected) {
        assertThat(evaluate(expression).text()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "CAST(name AS INT) | CAST_FAILED",
                "name + 1 | CAST_FAILED",
                "1 / 0 | EXTERNAL_EVAL_EXCEPTION",
                "1.0 / 0 | EXTERNAL_EVAL_EXCEPTION",
                "9223372036854775807 + 1 | INTEGER_OVERFLOW",
                "CAST(1 AS MONEY) | INVALID_DATA_TYPE",
                "SOUNDEX(name) | UNSUPPORTED_FUNCTION",
                "LOWER() | PARSE_UNEXPECTED_TOKEN",
                "LOWER(name, name) | EVALUATOR_INVALID_ARGUMENTS",
                "LOWER(1) | INCORRECT_SQL_FUNCTION_ARGUMENT_TYPE",
                "NOT 5 | INCORRECT_SQL_FUNCTION_ARGUMENT_TYPE",
                "name LIKE 'a!' ESCAPE '!' | LIKE_INVALID_INPUTS",
                "name LIKE 'a' ESCAPE '!!' | LIKE_INVALID_INPUTS",
                "TO_STRING(`2010T`, 'G') | EVALUATOR_INVALID_TIMESTAMP_FORMAT_PATTERN",
                "`20x` | LEXER_INVALID_LITERAL",
                "'open | LEXER_INVALID_LITERAL",
                "1 ? 2 | LEXER_INVALID_CHAR",
                "COUNT(*), name | UNSUPPORTED_SQL_STRUCTURE",
                "SUM(COUNT(*)) | UNSUPPORTED_SQL_STRUCTURE",
                "(1 | PARSE_UNEXPECTED_TOKEN",
            })
    void refusesInvalidExpressions(String expression, S3ErrorCode code) {
        assertRefused("SELECT " + expression + " FROM S3Object", code);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DELETE FROM S3Object | UNSUPPORTED_SQL_OPERATION",
                "SELECT FROM S3Object | PARSE_UNEXPECTED_TOKEN",
                "SELECT * | PARSE_UNEXPECTED_TOKEN",
                "SELECT * FROM users | INVALID_DATA_SOURCE",
                "SELECT * FROM S3Object, S3Object | UNSUPPORTED_SQL_STRUCTURE",
                "SELECT * FROM S3Object WHERE COUNT(*) > 1 | UNSUPPORTED_SQL_STRUCTURE",
                "SELECT * FROM S3Object ORDER BY n | PARSE_UNEXPECTED_TOKEN",
                "SELECT * FROM S3Object LIMIT -1 | PARSE_UNEXPECTED_TOKEN",
                "SELECT * FROM S3Object; SELECT 1 | PARSE_UNEXPECTED_TOKEN",
            })
    void refusesOtherStatements(String statement, S3ErrorCode code) {
        assertRefused(statement, code);
    }

    private static void assertRefused(String statement, S3ErrorCode code) {
        assertRefused(statement, RECORD, code);
    }

    private static void assertRefused(String statement, Row record, S3ErrorCode code) {
        assertThatThrownBy(() -> Query.parse(statement, NOW).apply(record))
                .isInstanceOfSatisfying(
                        S3ErrorException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void namesColumns() {
        assertThat(Query.parse("SELECT s.n, s.n AS a, s.n b, 1, s.\"n\" FROM S3Object AS s;", NOW)
                        .apply(RECORD)
                        .orElseThrow())
                .extracting(Row.Column::name)
                .containsExactly("n", "a", "b", "_4", "n");
    }

    @Test
    void aggregatesIgnoreAbsentValues() {
        Query query = Query.parse(
                "SELECT COUNT(*), COUNT(x), SUM(x), AVG(x), MIN(CAST(x AS DECIMAL)), MAX(x) || '!', SUM(y)"
                        + " FROM S3Object WHERE x IS NULL OR x > 0",
                NOW);
        for (Map<String, String> values : List.of(
                Map.of("x", "9"), Map.of("x", "10"), Map.of("x", "-5"), Map.<String, String>of(), Map.of("x", "3.5"))) {
            assertThat(query.apply(row(values))).isEmpty();
        }
        assertThat(query.finish().orElseThrow())
                .extracting(column -> column.value().text())
                .containsExactly("4", "3", "22.5", "7.5", "3.5", "9!", "");
    }

    @Test
    void limitsTheNumberOfResults() {
        Query query = Query.parse("SELECT n FROM S3Object LIMIT 1", NOW);
        assertThat(query.isComplete()).isFalse();
        query.apply(RECORD);
        assertThat(query.isComplete()).isTrue();
        assertThat(Query.parse("SELECT n FROM S3Object LIMIT 0", NOW).isComplete())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "NOT (", "- (", "LOWER(", "CASE WHEN ", "1 IN (", "SUBSTRING(", "CAST("})
    void limitsTheDepth(String nested) {
        assertRefused("SELECT " + nested.repeat(10_000) + "1 FROM S3Object", S3ErrorCode.UNSUPPORTED_SQL_STRUCTURE);
    }

    /** Sequences of operators are evaluated without recursion. */
    @ParameterizedTest
    @ValueSource(strings = {" + 1", " AND true", " OR false", " = 1", " IS NULL", " IN (1)", " || ''", " * 1"})
    void longExpressionsNeedLittleStack(String repeated) {
        String first = repeated.startsWith(" ||") ? "'a'" : repeated.contains("true") ? "true" : "1 = 1";
        first = repeated.contains(" 1") && !repeated.contains("=") ? "1" : first;
        assertThat(evaluate(first + repeated.repeat(20_000))).isNotNull();
        assertThat(evaluate("NOT ".repeat(20_000) + "true")).isEqualTo(new Value.Bool(true));
        assertThat(evaluate("- ".repeat(20_000) + "1")).isEqualTo(new Value.Int(1));
    }

    @Test
    void limitsTheWorkForARecord() {
        Row record = row(Map.of("x", "a".repeat(1 << 20)));
        for (String expression : List.of(
                "x LIKE '" + "%a".repeat(50) + "%" + "a_".repeat(20_000) + "b'",
                "x LIKE '%" + "a".repeat(100_000) + "b%'",
                "x = 'a'" + " OR x = 'a'".repeat(10_000),
                // Each copy of the text needs memory until the comparison.
                "LOWER(x) = (".repeat(20) + "x" + ")".repeat(20),
                "x" + " || ''".repeat(20) + " = 'a'")) {
            assertRefused("SELECT * FROM S3Object WHERE " + expression, record, S3ErrorCode.EXTERNAL_EVAL_EXCEPTION);
        }
        for (String expression : List.of("x" + " || x".repeat(10), "x" + ", x".repeat(10_000))) {
            assertRefused("SELECT " + expression + " FROM S3Object", record, S3ErrorCode.OVER_MAX_RECORD_SIZE);
        }
    }

    @Test
    void nestedCasesAreEvaluatedOnce() {
        assertThat(evaluate("CASE ".repeat(60) + "n" + " WHEN 0 THEN 0 WHEN 12 THEN 12 END".repeat(60)))
                .isEqualTo(new Value.Int(12));
    }

    @Test
    void limitsTheTextOfAggregates() {
        String text = "a".repeat(300_000);
        Query query = Query.parse("SELECT MIN(a), MIN(b), MAX(c), MAX(d) FROM S3Object", NOW);
        for (String first : List.of("z", "y", "x")) {
            // Only the current minimum counts, not those that it replaces.
            query.apply(row(Map.of("a", first + text, "b", first + text, "c", text)));
        }
        assertThatThrownBy(() -> query.apply(row(Map.of("d", text))))
                .isInstanceOfSatisfying(
                        S3ErrorException.class, e -> assertThat(e.code()).isEqualTo(S3ErrorCode.OVER_MAX_RECORD_SIZE));
    }

    /** Otherwise, an expression with many LIKEs and a long column would exhaust the heap. */
    @Test
    void doesNotKeepPatternsFromColumns() {
        Query query = Query.parse("SELECT 'x' LIKE x FROM S3Object", NOW);
        WeakReference<String> pattern = applyToNewText(query);
        for (int i = 0; i < 100 && pattern.get() != null; i++) {
            System.gc();
        }
        assertThat(pattern.get()).isNull();
        assertThat(query.isComplete()).isFalse();
    }

    private static WeakReference<String> applyToNewText(Query query) {
        String text = "a".repeat(1_000);
        assertThat(query.apply(row(Map.of("x", text)))).isPresent();
        return new WeakReference<>(text);
    }

    @Test
    void largeExponentsNeedLittleMemory() {
        assertThat(evaluate("1e900 * 1e900").text()).isEqualTo("1E+1800");
        assertThat(evaluate("'1e999999999' = 1")).isEqualTo(new Value.Bool(false));
        assertRefused("SELECT 1e900" + " * 1e900".repeat(10_000) + " % 7 FROM S3Object", S3ErrorCode.INTEGER_OVERFLOW);
        assertRefused("SELECT CAST(1e900 AS INT) FROM S3Object", S3ErrorCode.CAST_FAILED);
    }
}
