package dev.anvil.console.session;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Sign-in by access key or by the link that {@code anvil up} prints, and sign-out. */
@Controller
final class SignInController {
    static final String PAGE = "sign-in";
    private static final int MAX_CHARACTERS = 2_048;

    private final SessionCookies cookies;
    private final CredentialCheck check;
    private final OneTimeSignInLink links;
    private final FailedSignInLimiter limit;
    private final IdentityProviderSignIn personSignIn;

    SignInController(
            SessionCookies cookies,
            CredentialCheck check,
            OneTimeSignInLink links,
            FailedSignInLimiter limit,
            IdentityProviderSignIn personSignIn) {
        this.cookies = cookies;
        this.check = check;
        this.links = links;
        this.limit = limit;
        this.personSignIn = personSignIn;
    }

    @GetMapping("/sign-in")
    String form(@RequestParam(defaultValue = "/") String to, Model model) {
        model.addAttribute("to", localPath(to));
        model.addAttribute("people", personSignIn);
        return PAGE;
    }

    @PostMapping("/sign-in")
    String signIn(
            @RequestParam(defaultValue = "") String accessKeyId,
            @RequestParam(defaultValue = "") String secretAccessKey,
            @RequestParam(defaultValue = "/") String to,
            Model model,
            HttpServletRequest request,
            HttpServletResponse response) {
        Credentials credentials = Credentials.of(accessKeyId.strip(), secretAccessKey.strip());
        try (FailedSignInLimiter.Attempt attempt = limit.begin(request.getRemoteAddr(), credentials.accessKeyId())) {
            if (!attempt.isAdmitted()) {
                response.setStatus(HttpStatus.TOO_MANY_REQUESTS.value());
                return showProblem(FailedSignInLimiter.REFUSAL, accessKeyId, to, model);
            }
            if (accessKeyId.isBlank()
                    || secretAccessKey.isBlank()
                    || accessKeyId.length() + secretAccessKey.length() > MAX_CHARACTERS
                    || !check.accepts(credentials)) {
                attempt.fail();
                response.setStatus(HttpStatus.UNAUTHORIZED.value());
                return showProblem(
                        "The access key ID and the secret access key do not match. Check that you copied both completely.",
                        accessKeyId,
                        to,
                        model);
            }
        }
        cookies.begin(credentials, request, response);
        return "redirect:" + localPath(to);
    }

    /**
     * Only the POST that this page sends uses the link up, so that a preview of the link by another program does not.
     */
    @GetMapping("/sign-in/link")
    String link(@RequestParam(defaultValue = "") String key, Model model) {
        model.addAttribute("key", key);
        return "sign-in-link";
    }

    @PostMapping("/sign-in/link")
    String signInByLink(
            @RequestParam(defaultValue = "") String key,
            Model model,
            HttpServletRequest request,
            HttpServletResponse response) {
        try (FailedSignInLimiter.Attempt attempt = limit.begin(request.getRemoteAddr(), "")) {
            Optional<Credentials> credentials = attempt.isAdmitted() ? links.redeem(key) : Optional.empty();
            if (credentials.isEmpty()) {
                attempt.fail();
                response.setStatus(HttpStatus.UNAUTHORIZED.value());
                return showProblem(
                        "This link has been used or has expired. Sign in with the access key that `anvil up` printed.",
                        "",
                        "/",
                        model);
            }
            cookies.begin(credentials.get(), request, response);
            return "redirect:/";
        }
    }

    @PostMapping("/sign-out")
    String signOut(HttpServletRequest request, HttpServletResponse response) {
        cookies.end(request, response);
        return "redirect:/sign-in";
    }

    private String showProblem(String problem, String accessKeyId, String to, Model model) {
        model.addAttribute("problem", problem);
        model.addAttribute("accessKeyId", accessKeyId);
        model.addAttribute("to", localPath(to));
        model.addAttribute("people", personSignIn);
        return PAGE;
    }

    /** Returns the path, or / if it would redirect to another site after the sign-in. */
    static String localPath(String to) {
        boolean local =
                to.startsWith("/") && !to.startsWith("//") && to.chars().allMatch(c -> c > ' ' && c != '\\' && c < 127);
        return local ? to : "/";
    }
}
