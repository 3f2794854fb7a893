package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.core.simple.JdbcClient;

@Isolated("changes the time zone of the JVM")
class PostgresPoolFactoryIT {
    @Test
    void theLongestRetentionStaysInTheYear9999InEveryTimeZone() {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of("Asia/Tokyo")));
        try (ServedDatabase database = new ServedDatabase(Schema.REGIONAL, 2)) {
            String time = JdbcClient.create(database.dataSource())
                    .sql("select to_jsonb('9999-12-31T23:59:59Z'::timestamptz) ->> 0")
                    .query(String.class)
                    .single();

            assertThat(time).isEqualTo("9999-12-31T23:59:59+00:00");
        } finally {
            TimeZone.setDefault(before);
        }
    }
}
