package dev.anvil.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A class may open connections only if the inventory says who chooses the address, and what limits the answers. */
@RunsIn(Level.RULES)
class OutgoingConnectionsTest {
    private static final String INVENTORY = "docs/development/connections.md";
    private static final Pattern LISTED_CLASS = Pattern.compile("`(\\w+)`");

    /** Goes by the names that libraries usually choose, so that it also notices most new ones. */
    private static final Pattern CONNECTING = Pattern.compile("""
            (?!dev\\.anvil | .*\\.(Delegating|JdbcClient|SingleConnection)) .*\\.(
                ( \\w*(Clients?|ClientBuilder|ChannelBuilder|ConnectionFactory|Exporter|DataSource|KafkaProducer)
                | Socket | SocketChannel | DatagramSocket | DatagramChannel | MulticastSocket | Bootstrap | RestTemplate
                | LDAPConnection | DefaultConnection | Initial\\w*Context | JWKSourceBuilder
                ) \\.(<init>|builder|create(Default|System|Minimal)?|custom|new\\w+|for\\w+|open)
              | connect | createSocket | newChannelBuilder\\w* | DriverManager\\.getConnection | URL\\.open\\w+
              | HTTPRequest\\.send | JWKSet\\.load
            )""", Pattern.COMMENTS);

    @Test
    void inventoryListsExactlyTheClassesThatOpenConnections() throws IOException {
        Set<String> connecting = AnvilClasses.ALL.stream()
                .filter(AnvilClasses.HAND_WRITTEN)
                .filter(type -> type.getAccessesFromSelf().stream()
                        .map(access -> access.getTargetOwner().getName() + "." + access.getName())
                        .distinct()
                        .anyMatch(name -> CONNECTING.matcher(name).matches()))
                .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
                .collect(Collectors.toSet());
        Set<String> listed = Files.readAllLines(Checkout.root().resolve(INVENTORY)).stream()
                .filter(line -> line.startsWith("|"))
                .flatMap(row -> LISTED_CLASS.matcher(row.split("\\|", -1)[2]).results())
                .map(found -> found.group(1))
                .collect(Collectors.toSet());

        assertThat(listed).as("the classes in " + INVENTORY).containsExactlyInAnyOrderElementsOf(connecting);
    }
}
