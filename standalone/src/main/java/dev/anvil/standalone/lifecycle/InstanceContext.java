package dev.anvil.standalone.lifecycle;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.springframework.context.ApplicationContextException;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;

/**
 * A Spring context without scanning and auto-configuration, whose refresh creates the beans but starts none.
 *
 * <p>Spring usually starts lifecycle beans within the refresh, and holds a lock that {@link #close} needs too. A signal
 * would then have to wait for a start that may never end.
 */
public final class InstanceContext extends AnnotationConfigApplicationContext {
    public InstanceContext() {
        registerBean(
                LIFECYCLE_PROCESSOR_BEAN_NAME, DefaultLifecycleProcessor.class, () -> new DefaultLifecycleProcessor() {
                    @Override
                    public void onRefresh() {
                        // The beans wait for startParts.
                    }
                });
    }

    /** Adds existing objects as beans, one of each class. Spring stops those that have a life cycle. */
    public void provide(Object... objects) {
        for (Object object : objects) {
            getBeanFactory().registerSingleton(object.getClass().getName(), object);
        }
    }

    /** Starts all phases. The failure of a part is thrown as it is, because its message is meant for the user. */
    public void startParts() throws IOException, InterruptedException {
        try {
            start();
        } catch (RuntimeException wrapped) {
            Throwable failure = isClosed() ? stoppedEarly() : wrapped;
            while ((failure instanceof ApplicationContextException || failure instanceof CompletionException)
                    && failure.getCause() instanceof Throwable cause) {
                failure = cause;
            }
            switch (failure) {
                case IOException e -> throw e;
                case InterruptedException e -> throw e;
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                default -> throw wrapped;
            }
        }
    }

    public static IllegalStateException stoppedEarly() {
        return new IllegalStateException("anvil was stopped before it was ready");
    }
}
