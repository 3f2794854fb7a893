package dev.anvil.gateway.protocol.s3;

import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;

/** The XML document of an error response. */
public record ErrorResponseXml(S3ErrorException error, String resource, String requestId, String hostId) {
    public void writeTo(XmlWriter xml) {
        xml.open("Error");
        xml.element("Code", error.code().code());
        xml.element("Message", error.text());
        error.details().forEach(xml::element);
        xml.element("Resource", resource);
        xml.element("RequestId", requestId);
        xml.element("HostId", hostId);
        xml.close();
    }

    /** Clients of S3 Control find the code only within another element. */
    public void writeForS3ControlTo(XmlWriter xml) {
        xml.open("ErrorResponse");
        writeTo(xml);
        xml.element("RequestId", requestId).element("HostId", hostId).close();
    }
}
