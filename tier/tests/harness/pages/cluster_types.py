"""Prints pages/cluster.d.ts: the cluster's responses, in the JSON form that the tier passes on to the pages."""

import grpc

SERVICES = {"Admin": "admin", "AgentDesk": "agent", "Supervisor": "supervisor"}
declarations = {}


def name_of(descriptor):
    return descriptor.full_name.removeprefix("centralita.v1.").replace(".", "_")


def declare_enum(enum):
    name = name_of(enum)
    values = " | ".join(f'"{value.name}"' for value in enum.values)
    declarations[name] = f"type {name} = {values};"
    return name


def declare_message(message):
    name = name_of(message)
    if name not in declarations:
        # The name is reserved first, because a message may contain itself.
        declarations[name] = ""
        fields = "".join(map(field_line, message.fields))
        declarations[name] = f"interface {name} {{\n{fields}}}"
    return name


def type_of(field):
    if field.message_type:
        return declare_message(field.message_type)
    if field.enum_type:
        return declare_enum(field.enum_type)
    return {field.CPPTYPE_BOOL: "boolean", field.CPPTYPE_STRING: "string"}.get(field.cpp_type, "number")


def field_line(field):
    """Defaults are written out, so only a field that tracks whether it is set can be missing."""
    optional = "?" if field.has_presence else ""
    repeated = "[]" if field.is_repeated else ""
    return f"  {field.name}{optional}: {type_of(field)}{repeated};\n"


print("// Generated from the .proto files by tests/pages/cluster-types.test.js.\n")
print("declare namespace Cluster {\n\ninterface Responses {")
for service, file in SERVICES.items():
    for method in grpc.protos(f"centralita/v1/{file}.proto").DESCRIPTOR.services_by_name[service].methods:
        if not method.server_streaming:
            print(f'  "{service}/{method.name}": {declare_message(method.output_type)};')
print("}", *(declarations[name] for name in sorted(declarations)), "}", sep="\n\n")
