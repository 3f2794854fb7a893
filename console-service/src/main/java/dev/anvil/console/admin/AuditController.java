package dev.anvil.console.admin;

import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The changes by administrators, with a search. */
@Controller
final class AuditController {
    private static final int MAX_SHOWN = 100;
    private static final int MAX_SEARCHED = 5_000;

    private final GatewayClient gateway;

    AuditController(GatewayClient gateway) {
        this.gateway = gateway;
    }

    @GetMapping("/admin/audit")
    @ReservesMemory
    String audit(@RequestParam(defaultValue = "") String q, ConsoleSession session, Model model) {
        List<AuditSentence> lines = AuditSentence.newest(gateway, session, q.isBlank() ? MAX_SHOWN : MAX_SEARCHED)
                .filter(line -> matches(line, q.strip().toLowerCase(Locale.ROOT)))
                .limit(MAX_SHOWN)
                .toList();
        model.addAttribute("lines", lines);
        model.addAttribute("q", q);
        model.addAttribute("searched", MAX_SEARCHED);
        return "admin/audit";
    }

    /** Returns whether the line contains all words. */
    private static boolean matches(AuditSentence sentence, String words) {
        AuditEntry line = sentence.entry();
        String text = String.join(
                        " ", sentence.text(), line.getActor(), line.getAction(), line.getSubject(), line.getDetail())
                .toLowerCase(Locale.ROOT);
        return Stream.of(words.split(" ")).allMatch(text::contains);
    }
}
