package dev.anvil.console.session;

import dev.anvil.client.CaFile;
import dev.anvil.client.signin.OpenIdClient;
import dev.anvil.client.signin.OpenIdClient.BrowserSignIn;
import dev.anvil.client.signin.SignInProvider;
import dev.anvil.client.signin.SignInRefusedException;
import dev.anvil.client.signin.TemporaryCredentials;
import dev.anvil.model.CommandFailure;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * Sign-in without an access key: with the name and password of an LDAP directory, or with an identity provider. The
 * browser goes to the provider and returns with a code.
 */
@Controller
final class IdentityProviderSignInController {
    private static final String CALLBACK = "/sign-in/callback";
    /**
     * Contains the state and the proof key of the sign-in that this browser has begun, the identifier of the browser,
     * and the provider.
     */
    private static final ConsoleCookie COOKIE =
            // The provider redirects the browser, which omits strict cookies.
            new ConsoleCookie("anvil_console_sign_in", "Lax");

    private static final String PASSWORD_PAGE = "sign-in-password";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final IdentityProviderSignIn personSignIn;
    private final SessionCookies cookies;
    private final FailedSignInLimiter attemptLimit;

    IdentityProviderSignInController(
            IdentityProviderSignIn personSignIn, SessionCookies cookies, FailedSignInLimiter attemptLimit) {
        this.personSignIn = personSignIn;
        this.cookies = cookies;
        this.attemptLimit = attemptLimit;
    }

    @GetMapping("/sign-in/with")
    String begin(
            @RequestParam(defaultValue = "") String provider,
            Model model,
            HttpServletRequest request,
            HttpServletResponse response) {
        try (FailedSignInLimiter.Attempt attempt = attemptLimit.begin(request.getRemoteAddr(), "")) {
            Optional<SignInProvider> chosen = attempt.isAdmitted() ? find(provider) : Optional.empty();
            if (chosen.isEmpty()) {
                return showProblem("This provider is not available. Wait a minute, then try again.", model, response);
            }
            return redirectTo(chosen.get(), request, response);
        } catch (CommandFailure e) {
            return showProblem("The provider cannot be reached: " + e.getMessage(), model, response);
        }
    }

    private static String redirectTo(
            SignInProvider provider, HttpServletRequest request, HttpServletResponse response) {
        try (OpenIdClient client = new OpenIdClient(provider, CaFile.context(null))) {
            BrowserSignIn signIn = client.begin(callback());
            String name = nameInCookie(provider);
            COOKIE.set(
                    String.join(".", signIn.state(), signIn.verifier(), SessionCookies.browser(request), name),
                    TIMEOUT,
                    request,
                    response);
            return "redirect:" + signIn.url();
        }
    }

    @GetMapping(CALLBACK)
    String complete(
            @RequestParam(defaultValue = "") String code,
            @RequestParam(defaultValue = "") String state,
            Model model,
            HttpServletRequest request,
            HttpServletResponse response) {
        String[] parts = COOKIE.find(request).orElse("").split("\\.", 4);
        COOKIE.delete(request, response);
        COOKIE.deleteIfAmbiguous(request, response);
        Optional<SignInProvider> provider = parts.length < 4
                ? Optional.empty()
                : personSignIn.providers().stream()
                        .filter(candidate -> nameInCookie(candidate).equals(parts[3]))
                        .findFirst();
        if (provider.isEmpty() || code.isEmpty()) {
            return showProblem("The sign-in was not completed. Try again.", model, response);
        }
        URI callback = callback();
        BrowserSignIn signIn = new BrowserSignIn(callback, callback, parts[0], parts[1]);
        if (!signIn.hasState(state)) {
            return showProblem("This browser has not begun this sign-in. Try again.", model, response);
        }
        try (FailedSignInLimiter.Attempt attempt = attemptLimit.begin(request.getRemoteAddr(), "")) {
            if (!attempt.isAdmitted()) {
                return showProblem(FailedSignInLimiter.REFUSAL, model, response);
            }
            try (OpenIdClient client = new OpenIdClient(provider.get(), CaFile.context(null))) {
                beginSession(personSignIn.exchange(client.redeem(signIn, code)), parts[2], request, response);
            } catch (CommandFailure e) {
                attempt.fail();
                return showProblem("The sign-in was refused: " + e.getMessage(), model, response);
            }
        }
        // Browsers do not send the new cookie with a redirect that began at another site, but they do with a refresh.
        response.setHeader("Refresh", "0;url=/");
        return "sign-in-complete";
    }

    private void beginSession(
            TemporaryCredentials credentials,
            String browser,
            HttpServletRequest request,
            HttpServletResponse response) {
        cookies.begin(
                new Credentials(
                        credentials.accessKeyId(),
                        credentials.secretAccessKey(),
                        Optional.of(credentials.sessionToken())),
                credentials.expires(),
                browser,
                request,
                response);
    }

    @GetMapping("/sign-in/password")
    String passwordForm(@RequestParam(defaultValue = "/") String to, Model model) {
        model.addAttribute("to", SignInController.localPath(to));
        return PASSWORD_PAGE;
    }

    @PostMapping("/sign-in/password")
    String signInWithPassword(
            @RequestParam(defaultValue = "") String name,
            @RequestParam(defaultValue = "") String password,
            @RequestParam(defaultValue = "/") String to,
            Model model,
            HttpServletRequest request,
            HttpServletResponse response) {
        String target = SignInController.localPath(to);
        String problem;
        try (FailedSignInLimiter.Attempt attempt = attemptLimit.begin(request.getRemoteAddr(), name.strip())) {
            if (attempt.isAdmitted()) {
                try {
                    beginSession(
                            personSignIn.exchange(name.strip(), password),
                            SessionCookies.browser(request),
                            request,
                            response);
                    return "redirect:" + target;
                } catch (SignInRefusedException e) {
                    attempt.fail();
                    problem = e.reason() + ".";
                } catch (CommandFailure _) {
                    problem = "The store does not answer. Try again in a moment.";
                }
            } else {
                problem = FailedSignInLimiter.REFUSAL;
            }
        }
        response.setStatus(HttpStatus.UNAUTHORIZED.value());
        model.addAttribute("problem", problem);
        model.addAttribute("name", name);
        model.addAttribute("to", target);
        return PASSWORD_PAGE;
    }

    private Optional<SignInProvider> find(String name) {
        return personSignIn.providers().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst();
    }

    private static String nameInCookie(SignInProvider provider) {
        return URLEncoder.encode(provider.name(), StandardCharsets.UTF_8);
    }

    private static URI callback() {
        return ServletUriComponentsBuilder.fromCurrentContextPath()
                .path(CALLBACK)
                .build()
                .toUri();
    }

    private String showProblem(String problem, Model model, HttpServletResponse response) {
        response.setStatus(HttpStatus.UNAUTHORIZED.value());
        model.addAttribute("problem", problem);
        model.addAttribute("to", "/");
        model.addAttribute("people", personSignIn);
        return SignInController.PAGE;
    }
}
