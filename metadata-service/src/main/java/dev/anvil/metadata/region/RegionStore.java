package dev.anvil.metadata.region;

import dev.anvil.admin.v1.Region;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.StartupQuery;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.net.URI;
import java.net.URISyntaxException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.InstantSource;
import java.util.List;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;

@GlobalComponent
public final class RegionStore {
    static final int MAX_REGIONS = 1_000;
    private static final int MAX_ENDPOINT_CHARACTERS = 1_024;

    private final JdbcClient jdbc;
    private final InstantSource clock;

    RegionStore(@Global JdbcClient jdbc, InstantSource clock, RegionName ownRegion) {
        this.jdbc = jdbc;
        this.clock = clock;
        StartupQuery.run(clock, () -> register(ownRegion));
    }

    /**
     * Creates a region or sets the endpoint of one that registered itself without an endpoint. Fails if the region
     * exists with another endpoint.
     */
    public Region create(RegionName name, String endpoint) {
        requireEndpoint(endpoint);
        return jdbc.sql("""
                        insert into region (name, endpoint, created) values (:name, :endpoint, :created)
                        on conflict (name) do update set endpoint = coalesce(nullif(excluded.endpoint, ''), region.endpoint)
                            where region.endpoint = '' or excluded.endpoint in ('', region.endpoint)
                        returning name, endpoint, created""")
                .param("name", name.value())
                .param("endpoint", endpoint)
                .param("created", Timestamp.from(clock.instant()))
                .query(RegionStore::fromRow)
                .optional()
                .orElseThrow(() -> RefusalReason.ALREADY_EXISTS.failure("the region '" + name + "' exists already"));
    }

    public Region update(RegionName name, String endpoint) {
        requireEndpoint(endpoint);
        return jdbc.sql("update region set endpoint = ? where name = ? returning name, endpoint, created")
                .params(endpoint, name.value())
                .query(RegionStore::fromRow)
                .optional()
                .orElseThrow(() -> unknown(name));
    }

    /** Deletes an empty region. If one of its metadata services starts again, the region is registered again. */
    public void delete(RegionName name) {
        try {
            if (jdbc.sql("delete from region where name = ?")
                            .param(name.value())
                            .update()
                    == 0) {
                throw unknown(name);
            }
        } catch (DataIntegrityViolationException e) {
            throw RefusalReason.REGION_NOT_EMPTY.failure(
                    "region '" + name
                            + "' still has buckets: delete them first (list them with `anvil admin buckets list`)",
                    e);
        }
    }

    private static ServiceFailure unknown(RegionName name) {
        return RefusalReason.NOT_FOUND.failure("unknown region '" + name + "'");
    }

    /** Registers the region of this process, unless it is registered already. */
    private void register(RegionName name) {
        jdbc.sql("insert into region (name, endpoint, created) values (?, '', ?) on conflict do nothing")
                .params(name.value(), Timestamp.from(clock.instant()))
                .update();
    }

    public List<Region> list() {
        return jdbc.sql("select name, endpoint, created from region order by name limit " + MAX_REGIONS)
                .query(RegionStore::fromRow)
                .list();
    }

    private static Region fromRow(ResultSet row, int index) throws SQLException {
        return Region.newBuilder()
                .setName(row.getString("name"))
                .setEndpoint(row.getString("endpoint"))
                .setCreatedMillis(MessageColumns.millis(row, "created"))
                .build();
    }

    /** An empty endpoint means that none is configured. */
    private static void requireEndpoint(String endpoint) {
        if (!endpoint.isEmpty() && !isAddress(endpoint)) {
            throw ServiceFailure.invalid("invalid endpoint of a region: '" + endpoint
                    + "' (write http://HOST:PORT or https://HOST, without a path)");
        }
        if (endpoint.length() > MAX_ENDPOINT_CHARACTERS) {
            throw ServiceFailure.invalid(
                    "the endpoint of a region has at most " + MAX_ENDPOINT_CHARACTERS + " characters");
        }
    }

    private static boolean isAddress(String endpoint) {
        try {
            URI address = new URI(endpoint);
            return ("http".equals(address.getScheme()) || "https".equals(address.getScheme()))
                    && address.getHost() != null
                    && address.getUserInfo() == null
                    && (address.getPath().isEmpty() || address.getPath().equals("/"))
                    && address.getQuery() == null
                    && address.getFragment() == null;
        } catch (URISyntaxException _) {
            return false;
        }
    }
}
