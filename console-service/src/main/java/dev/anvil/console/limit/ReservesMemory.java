package dev.anvil.console.limit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a controller that reads long lists. Before it is called, its request reserves memory in
 * {@link ConsoleMemoryLimits#previews}, or is refused with 503.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface ReservesMemory {

    /** The default is enough for one page of a list at a time, as a document and as objects. */
    int mebibytes() default 4;
}
