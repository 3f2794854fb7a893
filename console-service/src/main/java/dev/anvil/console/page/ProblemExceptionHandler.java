package dev.anvil.console.page;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.resource.NoResourceFoundException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Shows failures: as a page if a page was requested, and as a notice on the present page if the request was an action.
 */
@ControllerAdvice
final class ProblemExceptionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemExceptionHandler.class);

    @ExceptionHandler(Exception.class)
    ModelAndView show(Exception failure, HttpServletRequest request, HttpServletResponse response) throws Exception {
        if (response.isCommitted()) {
            throw failure;
        }
        Problem problem = failure instanceof ErrorResponse spring
                ? of(spring)
                : missingBucketOrFile(failure, request).orElseGet(() -> Problem.of(failure));
        if (problem.status().equals(HttpStatus.INTERNAL_SERVER_ERROR)) {
            LOG.error("A request failed: {} {}", request.getMethod(), request.getRequestURI(), failure);
        }
        response.reset();
        SecurityHeaders.set(response);
        response.setStatus(problem.status().value());
        if (isPage(request)) {
            return new ModelAndView("problem", Map.of("problem", problem), problem.status());
        }
        String text = problem.title() + ". " + problem.explanation();
        if (request.getHeader("HX-Request") != null) {
            response.setHeader("HX-Reswap", "none");
            FlashMessage.problem(response, text);
        }
        response.setContentType("text/plain;charset=UTF-8");
        response.getWriter().write(text);
        return new ModelAndView();
    }

    /** Links are followed by htmx, which does not name the content types that it accepts. */
    private static boolean isPage(HttpServletRequest request) {
        return request.getHeader("HX-Request") == null
                ? String.valueOf(request.getHeader("Accept")).contains("text/html")
                : request.getHeader("HX-Boosted") != null && request.getMethod().equals("GET");
    }

    /** S3's messages do not name what is missing. A GET reads only what its address names; a copy has a target too. */
    private static Optional<Problem> missingBucketOrFile(Exception failure, HttpServletRequest request) {
        if (!request.getMethod().equals("GET")
                || !(failure instanceof S3Exception s3 && s3.awsErrorDetails() != null)
                || !(request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> path
                        && path.get("bucket") instanceof String bucket)) {
            return Optional.empty();
        }
        return switch (String.valueOf(s3.awsErrorDetails().errorCode())) {
            // S3 knows the past of a bucket as a bucket with another name.
            case "NoSuchBucket" ->
                Optional.of(notFound(
                        StringUtils.hasText(request.getParameter("at"))
                                ? bucket + " has no snapshot or history at " + request.getParameter("at")
                                : "There is no bucket " + bucket));
            case "InvalidBucketName" -> Optional.of(notFound("There is no bucket " + bucket));
            case "NoSuchKey" ->
                Optional.ofNullable(request.getParameter("key"))
                        .map(key -> notFound("There is no file " + key + " in " + bucket));
            default -> Optional.empty();
        };
    }

    private static Problem notFound(String title) {
        return new Problem(HttpStatus.NOT_FOUND, title, "It may have been deleted, or the address is mistyped.");
    }

    private static Problem of(ErrorResponse failure) {
        HttpStatus status = HttpStatus.valueOf(failure.getStatusCode().value());
        return failure instanceof NoResourceFoundException || status.equals(HttpStatus.NOT_FOUND)
                ? new Problem(HttpStatus.NOT_FOUND, "Page not found", "The address may be mistyped or out of date.")
                : new Problem(
                        status,
                        "The request was refused",
                        String.valueOf(failure.getBody().getDetail()));
    }
}
