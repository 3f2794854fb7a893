package dev.anvil.metadata.iam;

import java.util.Map;

/** The actions for one kind of resource. {@link IamActionExecutor} executes those of all beans of this type. */
interface IamActionFamily {
    /** Returns the handlers by the names of their actions. */
    Map<String, IamActionHandler> actions();
}
