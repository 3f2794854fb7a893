package dev.anvil.s3.error;

/** The error codes of S3 with their HTTP status and the message of AWS. */
public enum S3ErrorCode {
    ACCESS_CONTROL_LIST_NOT_SUPPORTED("AccessControlListNotSupported", 400, "The bucket does not allow ACLs"),
    ACCESS_DENIED("AccessDenied", 403, "Access Denied"),
    ACCESS_FORBIDDEN("AccessForbidden", 403, "CORSResponse: This CORS request is not allowed."),
    AMBIGUOUS_GRANT_BY_EMAIL(
            "AmbiguousGrantByEmailAddress",
            400,
            "The email address you provided is associated with more than one account."),
    AUTHORIZATION_HEADER_MALFORMED(
            "AuthorizationHeaderMalformed", 400, "The authorization header you provided is invalid."),
    AUTHORIZATION_QUERY_PARAMETERS_ERROR(
            "AuthorizationQueryParametersError",
            400,
            "The authorization query parameters that you provided are not valid."),
    BAD_DIGEST("BadDigest", 400, "The Content-MD5 you specified did not match what we received."),
    BAD_REQUEST("BadRequest", 400, "Bad Request"),
    BUCKET_ALREADY_EXISTS(
            "BucketAlreadyExists",
            409,
            "The requested bucket name is not available. The bucket namespace is shared by all users of the system. Please select a different name and try again."),
    BUCKET_ALREADY_OWNED_BY_YOU(
            "BucketAlreadyOwnedByYou",
            409,
            "Your previous request to create the named bucket succeeded and you already own it."),
    BUCKET_NOT_EMPTY("BucketNotEmpty", 409, "The bucket you tried to delete is not empty"),
    CURSOR_EXPIRED("CursorExpired", 400, "The change feed does not continue from this cursor."),
    ENTITY_TOO_LARGE("EntityTooLarge", 400, "Your proposed upload exceeds the maximum allowed size"),
    ENTITY_TOO_SMALL("EntityTooSmall", 400, "Your proposed upload is smaller than the minimum allowed size"),
    EXPIRED_TOKEN("ExpiredToken", 400, "The provided token has expired."),
    ILLEGAL_VERSIONING_CONFIGURATION(
            "IllegalVersioningConfigurationException",
            400,
            "The versioning configuration specified in the request is invalid."),
    INCOMPLETE_BODY(
            "IncompleteBody",
            400,
            "You did not provide the number of bytes specified by the Content-Length HTTP header."),
    INSUFFICIENT_STORAGE("InsufficientStorage", 507, "The storage is full, so nothing can be added."),
    INTERNAL_ERROR("InternalError", 500, "We encountered an internal error. Please try again."),
    INVALID_ACCESS_KEY_ID(
            "InvalidAccessKeyId", 403, "The AWS Access Key Id you provided does not exist in our records."),
    INVALID_ARGUMENT("InvalidArgument", 400, "Invalid Argument"),
    INVALID_BUCKET_ACL_WITH_OBJECT_OWNERSHIP(
            "InvalidBucketAclWithObjectOwnership",
            400,
            "Bucket cannot have ACLs set with ObjectOwnership's BucketOwnerEnforced setting"),
    INVALID_BUCKET_NAME("InvalidBucketName", 400, "The specified bucket is not valid."),
    INVALID_BUCKET_STATE("InvalidBucketState", 409, "The request is not valid for the current state of the bucket."),
    INVALID_DIGEST("InvalidDigest", 400, "The Content-MD5 you specified is not valid."),
    INVALID_ENCRYPTION_ALGORITHM(
            "InvalidEncryptionAlgorithmError", 400, "The encryption request you specified is not valid."),
    INVALID_LOCATION_CONSTRAINT("InvalidLocationConstraint", 400, "The specified location-constraint is not valid"),
    INVALID_OBJECT_STATE("InvalidObjectState", 403, "The operation is not valid for the current state of the object."),
    INVALID_PART(
            "InvalidPart",
            400,
            "One or more of the specified parts could not be found. The part may not have been uploaded, or the specified entity tag may not match the part's entity tag."),
    INVALID_PART_ORDER(
            "InvalidPartOrder",
            400,
            "The list of parts was not in ascending order. Parts must be ordered by part number."),
    INVALID_POLICY_DOCUMENT(
            "InvalidPolicyDocument",
            400,
            "The content of the form does not meet the conditions specified in the policy document."),
    INVALID_RANGE("InvalidRange", 416, "The requested range is not satisfiable"),
    INVALID_REQUEST("InvalidRequest", 400, "Invalid Request"),
    INVALID_RETENTION_PERIOD(
            "InvalidRetentionPeriod", 400, "Default retention period must be a positive integer value."),
    INVALID_STORAGE_CLASS("InvalidStorageClass", 400, "The storage class you specified is not valid"),
    INVALID_TAG("InvalidTag", 400, "The tag provided was not a valid tag."),
    INVALID_TOKEN("InvalidToken", 400, "The provided token is malformed or otherwise invalid."),
    INVALID_URI("InvalidURI", 400, "Couldn't parse the specified URI."),
    KEY_TOO_LONG("KeyTooLongError", 400, "Your key is too long"),
    KMS_KEY_NOT_FOUND("KMS.NotFoundException", 400, "There is no such key."),
    MALFORMED_ACL(
            "MalformedACLError",
            400,
            "The XML you provided was not well-formed or did not validate against our published schema"),
    MALFORMED_POLICY("MalformedPolicy", 400, "Policy has invalid resource"),
    MALFORMED_POST_REQUEST(
            "MalformedPOSTRequest", 400, "The body of your POST request is not well-formed multipart/form-data."),
    MALFORMED_TRAILER(
            "MalformedTrailerError",
            400,
            "The request contained trailing data that was not well-formed or did not conform to our published schema."),
    MALFORMED_XML(
            "MalformedXML",
            400,
            "The XML you provided was not well-formed or did not validate against our published schema"),
    MAX_MESSAGE_LENGTH_EXCEEDED("MaxMessageLengthExceeded", 400, "Your request was too large."),
    MAX_POST_PRE_DATA_LENGTH_EXCEEDED(
            "MaxPostPreDataLengthExceededError",
            400,
            "Your POST request fields preceding the upload file were too large."),
    METADATA_TOO_LARGE("MetadataTooLarge", 400, "Your metadata headers exceed the maximum allowed metadata size"),
    METHOD_NOT_ALLOWED("MethodNotAllowed", 405, "The specified method is not allowed against this resource."),
    MISSING_CONTENT_LENGTH("MissingContentLength", 411, "You must provide the Content-Length HTTP header."),
    MISSING_REQUEST_BODY("MissingRequestBodyError", 400, "Request Body is empty"),
    MISSING_SECURITY_HEADER("MissingSecurityHeader", 400, "Your request was missing a required header"),
    NOT_IMPLEMENTED("NotImplemented", 501, "A header you provided implies functionality that is not implemented"),
    NOT_MODIFIED("NotModified", 304, "Not Modified"),
    INVALID_TARGET_BUCKET_FOR_LOGGING(
            "InvalidTargetBucketForLogging",
            400,
            "The target bucket for logging does not exist or is in another region."),
    NO_SUCH_BUCKET("NoSuchBucket", 404, "The specified bucket does not exist"),
    NO_SUCH_BUCKET_POLICY("NoSuchBucketPolicy", 404, "The bucket policy does not exist"),
    NO_SUCH_CONFIGURATION("NoSuchConfiguration", 404, "The specified configuration does not exist."),
    NO_SUCH_CORS_CONFIGURATION("NoSuchCORSConfiguration", 404, "The CORS configuration does not exist"),
    NO_SUCH_KEY("NoSuchKey", 404, "The specified key does not exist."),
    NO_SUCH_LIFECYCLE_CONFIGURATION("NoSuchLifecycleConfiguration", 404, "The lifecycle configuration does not exist"),
    NO_SUCH_OBJECT_LOCK_CONFIGURATION(
            "NoSuchObjectLockConfiguration", 404, "The specified object does not have a ObjectLock configuration"),
    NO_SUCH_PUBLIC_ACCESS_BLOCK_CONFIGURATION(
            "NoSuchPublicAccessBlockConfiguration", 404, "The public access block configuration was not found"),
    NO_SUCH_TAG_SET("NoSuchTagSet", 404, "The TagSet does not exist"),
    NO_SUCH_UPLOAD(
            "NoSuchUpload",
            404,
            "The specified upload does not exist. The upload ID may be invalid, or the upload may have been aborted or completed."),
    NO_SUCH_VERSION("NoSuchVersion", 404, "The specified version does not exist."),
    NO_SUCH_WEBSITE_CONFIGURATION(
            "NoSuchWebsiteConfiguration", 404, "The specified bucket does not have a website configuration"),
    /** Not a code of AWS. SDKs repeat a request that fails with 500 or 503, but this one cannot succeed. */
    OBJECT_LOST(
            "ObjectLost",
            410,
            "The object is lost, because too many of its shards are missing. Delete it or upload it again."),
    OBJECT_LOCK_CONFIGURATION_NOT_FOUND(
            "ObjectLockConfigurationNotFoundError", 404, "Object Lock configuration does not exist for this bucket"),
    OWNERSHIP_CONTROLS_NOT_FOUND("OwnershipControlsNotFoundError", 404, "The bucket ownership controls were not found"),
    PERMANENT_REDIRECT(
            "PermanentRedirect",
            301,
            "The bucket you are attempting to access must be addressed using the specified endpoint. Please send all future requests to this endpoint."),
    PRECONDITION_FAILED("PreconditionFailed", 412, "At least one of the pre-conditions you specified did not hold"),
    REPLICATION_CONFIGURATION_NOT_FOUND(
            "ReplicationConfigurationNotFoundError", 404, "The replication configuration was not found"),
    QUOTA_EXCEEDED("QuotaExceeded", 403, "The quota of the bucket or its owner is exceeded."),
    REQUEST_TIMEOUT(
            "RequestTimeout",
            400,
            "Your socket connection to the server was not read from or written to within the timeout period."),
    REQUEST_TIME_TOO_SKEWED(
            "RequestTimeTooSkewed", 403, "The difference between the request time and the current time is too large."),
    SERVER_SIDE_ENCRYPTION_CONFIGURATION_NOT_FOUND(
            "ServerSideEncryptionConfigurationNotFoundError",
            404,
            "The server side encryption configuration was not found"),
    SERVICE_UNAVAILABLE("ServiceUnavailable", 503, "Service is unable to handle request."),
    SIGNATURE_DOES_NOT_MATCH(
            "SignatureDoesNotMatch",
            403,
            "The request signature we calculated does not match the signature you provided. Check your key and signing method."),
    SLOW_DOWN("SlowDown", 503, "Please reduce your request rate."),
    TOO_MANY_BUCKETS("TooManyBuckets", 400, "You have attempted to create more buckets than allowed"),
    UNEXPECTED_CONTENT("UnexpectedContent", 400, "This request does not support content."),
    UNRESOLVABLE_GRANT_BY_EMAIL(
            "UnresolvableGrantByEmailAddress",
            400,
            "The email address you provided does not match any account on record."),
    UNSUPPORTED_SIGNATURE(
            "InvalidRequest",
            400,
            "The authorization mechanism you have provided is not supported. Please use AWS4-HMAC-SHA256."),
    USER_KEY_MUST_BE_SPECIFIED(
            "UserKeyMustBeSpecified",
            400,
            "The bucket POST must contain the specified field name. If it is specified, check the order of the fields."),
    X_AMZ_CONTENT_SHA256_MISMATCH(
            "XAmzContentSHA256Mismatch",
            400,
            "The provided 'x-amz-content-sha256' header does not match what was computed."),

    // S3 Select.
    AMBIGUOUS_FIELD_NAME("AmbiguousFieldName", 400, "The field name matches multiple fields in the file."),
    CAST_FAILED("CastFailed", 400, "The value cannot be converted to the data type."),
    CSV_PARSING_ERROR("CSVParsingError", 400, "The object is not valid CSV."),
    EVALUATOR_INVALID_ARGUMENTS(
            "EvaluatorInvalidArguments", 400, "The number of arguments in the function call is incorrect."),
    EVALUATOR_INVALID_TIMESTAMP_FORMAT_PATTERN(
            "EvaluatorInvalidTimestampFormatPattern", 400, "The time stamp format pattern is invalid."),
    EXPRESSION_TOO_LONG("ExpressionTooLong", 400, "The maximum length of the SQL expression is 256 KB."),
    EXTERNAL_EVAL_EXCEPTION("ExternalEvalException", 400, "The query cannot be evaluated."),
    INCORRECT_SQL_FUNCTION_ARGUMENT_TYPE(
            "IncorrectSqlFunctionArgumentType", 400, "An argument in a function call has an incorrect type."),
    INTEGER_OVERFLOW("IntegerOverflow", 400, "An integer in the SQL expression exceeds 8 bytes."),
    INVALID_COLUMN_INDEX("InvalidColumnIndex", 400, "The column index is invalid. The first column is _1."),
    INVALID_COMPRESSION_FORMAT(
            "InvalidCompressionFormat", 400, "The CompressionType is invalid. Use NONE, GZIP or BZIP2."),
    INVALID_DATA_SOURCE("InvalidDataSource", 400, "The data source is invalid. Only S3Object is supported."),
    INVALID_DATA_TYPE("InvalidDataType", 400, "The SQL expression contains an invalid data type."),
    INVALID_EXPRESSION_TYPE("InvalidExpressionType", 400, "The ExpressionType is invalid. Only SQL is supported."),
    INVALID_FILE_HEADER_INFO("InvalidFileHeaderInfo", 400, "The FileHeaderInfo is invalid. Use NONE, USE or IGNORE."),
    INVALID_JSON_TYPE("InvalidJsonType", 400, "The JsonType is invalid. Use DOCUMENT or LINES."),
    INVALID_KEY_PATH("InvalidKeyPath", 400, "A path in the SQL expression is invalid."),
    INVALID_QUOTE_FIELDS("InvalidQuoteFields", 400, "The QuoteFields is invalid. Use ALWAYS or ASNEEDED."),
    INVALID_REQUEST_PARAMETER("InvalidRequestParameter", 400, "The value of a parameter in SelectRequest is invalid."),
    INVALID_SCAN_RANGE("InvalidScanRange", 400, "The scan range is invalid."),
    INVALID_TEXT_ENCODING("InvalidTextEncoding", 400, "The object is not encoded in UTF-8."),
    JSON_PARSING_ERROR("JSONParsingError", 400, "The object is not valid JSON."),
    LEXER_INVALID_CHAR("LexerInvalidChar", 400, "The SQL expression contains an invalid character."),
    LEXER_INVALID_LITERAL("LexerInvalidLiteral", 400, "The SQL expression contains an invalid literal."),
    LIKE_INVALID_INPUTS("LikeInvalidInputs", 400, "An argument of LIKE is invalid."),
    MISSING_HEADERS("MissingHeaders", 400, "Some headers in the query are missing from the file."),
    MISSING_REQUIRED_PARAMETER("MissingRequiredParameter", 400, "SelectRequest lacks a required parameter."),
    OBJECT_SERIALIZATION_CONFLICT(
            "ObjectSerializationConflict", 400, "InputSerialization and OutputSerialization need one format each."),
    OVER_MAX_COLUMN("OverMaxColumn", 400, "A record has too many columns."),
    OVER_MAX_RECORD_SIZE("OverMaxRecordSize", 400, "A record in the input or result is longer than 1 MB."),
    PARSE_UNEXPECTED_TOKEN("ParseUnexpectedToken", 400, "The SQL expression contains an unexpected token."),
    TRUNCATED_INPUT("TruncatedInput", 400, "The object cannot be decompressed. Check the CompressionType."),
    UNSUPPORTED_FUNCTION("UnsupportedFunction", 400, "The SQL expression contains an unsupported function."),
    UNSUPPORTED_SCAN_RANGE_INPUT(
            "UnsupportedScanRangeInput",
            400,
            "Scan ranges need uncompressed CSV without quoted record delimiters, or uncompressed JSON of type LINES."),
    UNSUPPORTED_SQL_OPERATION("UnsupportedSqlOperation", 400, "Only SELECT is supported."),
    UNSUPPORTED_SQL_STRUCTURE("UnsupportedSqlStructure", 400, "The SQL expression has an unsupported structure.");

    private final String code;
    private final int status;
    private final String message;

    S3ErrorCode(String code, int status, String message) {
        this.code = code;
        this.status = status;
        this.message = message;
    }

    /** Returns the code in the error document. */
    public String code() {
        return code;
    }

    public int status() {
        return status;
    }

    public String message() {
        return message;
    }
}
