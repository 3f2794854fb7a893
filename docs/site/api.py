"""Generates the gRPC reference, the OpenAPI document and the HTTP reference from the public .proto files."""

import re
import subprocess
import sys
import tempfile

from google.protobuf.descriptor_pb2 import FieldDescriptorProto as Field
from google.protobuf.descriptor_pb2 import FileDescriptorSet

PAGES = {"anvil.v1": "grpc.md", "anvil.admin.v1": "grpc-admin.md"}
# https://protobuf.dev/programming-guides/json/
JSON_TYPES = {
    "string": {"type": "string"},
    "bool": {"type": "boolean"},
    "int32": {"type": "integer", "format": "int32"},
    "int64": {"type": "string", "format": "int64"},
    "google.protobuf.Timestamp": {"type": "string", "format": "date-time"},
    "google.protobuf.Duration": {"type": "string", "format": "google-duration"},
}
# The requests of the history have fields that only gateways set. Their numbers begin here.
FIRST_INTERNAL_FIELD = 12


class Element:
    """A service, method, message, field, enum or value, with the comment above it."""

    def __init__(self, proto, package, name, path, comments):
        self.proto, self.package, self.name, self.path, self.comments = proto, package, name, path, comments
        self.comment = re.sub(r"(?m)^ ", "", comments.get(path, "")).strip()

    def children(self, kind):
        field = self.proto.DESCRIPTOR.fields_by_name.get(kind)
        return [
            Element(child, self.package, f"{self.name}.{child.name}".lstrip("."), (*self.path, field.number, index), self.comments)
            for index, child in enumerate(getattr(self.proto, kind, []))
        ]

    def types(self):
        for kind in ("message_type", "nested_type", "enum_type"):
            for child in self.children(kind):
                yield child
                yield from child.types()

    def is_map_entry(self):
        return getattr(self.proto.options, "map_entry", False)

    def describe(self, field):
        """Returns the comment of a field of this message, and the alternatives to it."""
        if not field.proto.HasField("oneof_index") or field.proto.proto3_optional:
            return field.comment
        group = field.proto.oneof_index
        names = [f"`{other.name}`" for other in self.proto.field if other.HasField("oneof_index") and other.oneof_index == group]
        return f"{field.comment} Only one of {' and '.join(names)} can be set. {self.children('oneof_decl')[group].comment}".strip()


def type_of(field):
    return field.type_name[1:] or Field.Type.Name(field.type).removeprefix("TYPE_").lower()


def escape(text):
    return re.sub(r"`[^`]*`|[<*|\[]", lambda found: found[0] if len(found[0]) > 1 else f"&#{ord(found[0])};", text)


def camel_case(text):
    return re.sub(r"(?<=[a-z])_([a-z])", lambda found: found[1].upper(), text)


def table(head, rows):
    """The last cell of a row is plain text. That column is left out if it is empty."""
    rows = [(*row[:-1], escape(" ".join(row[-1].split()))) for row in rows]
    width = len(head) if any(row[-1] for row in rows) else len(head) - 1
    lines = ["| " + " | ".join(row[:width]) + " |" for row in [head, ["---"] * width, *rows]]
    return "\n".join(lines) if rows else "It has no fields."


class Api:
    def __init__(self, root):
        self.root = root
        self.types, self.services, self.schemas = {}, {}, {}
        folder = root / "shared-proto/src/main/protobuf"
        sources = [file for package in PAGES for file in sorted((folder / package.replace(".", "/")).glob("*.proto"))]
        with tempfile.NamedTemporaryFile() as out:
            protoc = [sys.executable, "-m", "grpc_tools.protoc", f"-I{folder}", "--include_source_info", f"-o{out.name}"]
            subprocess.run(protoc + sources, check=True)
            files = FileDescriptorSet.FromString(out.read()).file
        for proto in files:
            comments = {tuple(place.path): place.leading_comments for place in proto.source_code_info.location}
            file = Element(proto, proto.package, "", (), comments)
            self.types |= {f"{file.package}.{element.name}": element for element in file.types()}
            self.services |= {service.name: service for service in file.children("service")}

    def reference(self, name):
        return "\n\n".join(self.http_page() if name == "http" else self.grpc_page(name)) + "\n"

    def grpc_page(self, package):
        for service in self.services.values():
            if service.package == package:
                yield f"## {service.name}\n\n{escape(service.comment)}"
                for method in service.children("method"):
                    call = method.proto
                    request = "a stream of " * call.client_streaming + self.grpc_type(call.input_type[1:])
                    response = "a stream of " * call.server_streaming + self.grpc_type(call.output_type[1:])
                    yield f"### {call.name}\n\n{request} → {response}\n\n{escape(method.comment)}"
        yield "## Messages"
        for _, element in sorted(self.types.items()):
            if element.package == package and not element.is_map_entry():
                yield f"#### {element.name} {{#{element.name}}}\n\n{escape(element.comment)}"
                if values := element.children("value"):
                    yield table(["value", "meaning"], [(f"`{value.proto.name}`", value.comment) for value in values])
                else:
                    rows = [(f"`{field.proto.name}`", self.grpc_field(field.proto), element.describe(field)) for field in element.children("field")]
                    yield table(["field", "type", "meaning"], rows)

    def grpc_type(self, name):
        element = self.types.get(name)
        return f"[{element.name}]({PAGES[element.package]}#{element.name})" if element else name.removeprefix("google.protobuf.")

    def grpc_field(self, field):
        element = self.types.get(type_of(field))
        if element and element.is_map_entry():
            return "map of " + " to ".join(map(self.grpc_field, element.proto.field))
        return "repeated " * (field.label == Field.LABEL_REPEATED) + "optional " * field.proto3_optional + self.grpc_type(type_of(field))

    def schema(self, name):
        """Returns the JSON schema of a type. A message is added to the components, and a reference is returned."""
        if name in JSON_TYPES:
            return JSON_TYPES[name]
        element = self.types[name]
        if element.children("value"):
            return {"type": "string", "enum": [value.name for value in element.proto.value]}
        self.schemas[element.name] = self.object_schema(element)
        return {"$ref": f"#/components/schemas/{element.name}"}

    def object_schema(self, message):
        properties = {}
        for field in message.children("field"):
            if field.proto.number >= FIRST_INTERNAL_FIELD and message.name.endswith(("Request", "Options")):
                continue
            schema = self.schema(type_of(field.proto))
            description = message.describe(field)
            if "enum" in schema:
                values = self.types[type_of(field.proto)].children("value")
                description += "".join(f" `{value.proto.name}`: {value.comment}" for value in values if value.comment)
            if field.proto.label == Field.LABEL_REPEATED:
                schema = {"type": "array", "items": schema}
            properties[field.proto.json_name] = schema | {"description": camel_case(description.strip())}
        return {"type": "object", "description": camel_case(message.comment), "properties": properties}

    def gateway_constant(self, file, name):
        """Returns the strings of a constant in the gateway, for the parts of a route that no .proto file describes."""
        source = (self.root / "gateway-service/src/main/java/dev/anvil/gateway/protocol" / file).read_text()
        return re.findall(r'"(.+?)"', re.search(rf"\b{name} =([^;]+);", source)[1])

    def operation(self, method, on_bucket):
        """Returns an operation without its input, and the schema of the input that is not in the path."""
        request = self.object_schema(self.types[method.proto.input_type[1:]])
        response = self.schema(method.proto.output_type[1:])
        bucket = {"name": "bucket", "in": "path", "required": True}
        return {
            "operationId": method.proto.name,
            "description": camel_case(method.comment),
            "parameters": [bucket | {"schema": request["properties"].pop("bucket")}] if on_bucket else [],
            "responses": {
                "200": {"description": "Success.", "content": {"application/json": {"schema": response}}},
                "default": {"description": "An error document, as in S3.", "content": {"application/xml": {}}},
            },
        }, request

    def openapi(self):
        paths = {}
        on_account = self.gateway_constant("history/HistoryHttpApi.java", "ON_ACCOUNT")
        for method in self.services["HistoryService"].children("method"):
            on_bucket = method.proto.name not in on_account
            operation, request = self.operation(method, on_bucket)
            operation["requestBody"] = {"content": {"application/json": {"schema": request}}}
            paths[f"/{'{bucket}' * on_bucket}?anvil-history={method.proto.name}"] = {"post": operation}

        [read_events] = [method for method in self.services["FeedService"].children("method") if method.proto.name == "ReadEvents"]
        operation, request = self.operation(read_events, True)
        selector, *parameters = self.gateway_constant("feed/FeedHttpApi.java", "PARAMETERS")
        fields = request["properties"] | {"wait": request["properties"]["waitSeconds"]}
        operation["parameters"] += [{"name": name, "in": "query", "schema": fields[name]} for name in parameters]
        paths[f"/{{bucket}}?{selector}="] = {"get": operation}

        signature = {"type": "apiKey", "in": "header", "name": "Authorization", "description": "AWS Signature Version 4 for the service s3."}
        return {
            "openapi": "3.1.0",
            "info": {"title": "Anvil HTTP API", "version": "1", "description": "History, search and change feed of buckets."},
            "servers": [{"url": "http://127.0.0.1:9000"}],
            "security": [{"sigv4": []}],
            "paths": paths,
            "components": {"securitySchemes": {"sigv4": signature}, "schemas": dict(sorted(self.schemas.items()))},
        }

    def http_page(self):
        document = self.openapi()
        yield "[Download the OpenAPI document](openapi.json){.md-button download=anvil-openapi.json}\n\n## Operations"
        for path, item in document["paths"].items():
            [(verb, operation)] = item.items()
            yield f"### {operation['operationId']}\n\n```text\n{verb.upper()} {path}\n```"
            yield f"{escape(operation['description'])} The response is {json_type(body(operation['responses']['200']))}."
            inputs = {"{bucket}" if p["in"] == "path" else p["name"]: p["schema"] for p in operation["parameters"]}
            if "requestBody" in operation:
                inputs |= body(operation["requestBody"])["properties"]
            if inputs := {name: schema for name, schema in inputs.items() if name != "{bucket}" or schema["description"]}:
                yield json_table("parameter" if verb == "get" else "field", inputs)
        yield "## Types"
        for name, schema in document["components"]["schemas"].items():
            yield f"#### {name} {{#{name}}}\n\n{escape(schema['description'])}\n\n{json_table('field', schema['properties'])}"


def body(request_or_response):
    return request_or_response["content"]["application/json"]["schema"]


def json_type(schema):
    if "$ref" in schema:
        return "[{0}](#{0})".format(schema["$ref"].split("/")[-1])
    if "items" in schema:
        return "list of " + json_type(schema["items"])
    if "enum" in schema:
        return ", ".join(f"`{value}`" for value in schema["enum"] if not value.endswith("UNSPECIFIED"))
    return schema.get("format", schema["type"]).removeprefix("google-")


def json_table(kind, properties):
    return table([kind, "type", "meaning"], [(f"`{name}`", json_type(schema), schema["description"]) for name, schema in properties.items()])
