using System.Text.Json.Serialization;
using Procedures.Steps;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>Writes a field's type as workflows do: "longText". The API's default would be "long-text".</summary>
public sealed class FieldTypeJson() : JsonStringEnumConverter<FieldType>(JsonNamingPolicy.CamelCase);
