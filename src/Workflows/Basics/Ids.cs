using System.Text.Json.Serialization;

namespace Procedures;

/// <summary>The id of a case (hồ sơ). The host creates it, so that the engine needs no randomness.</summary>
[JsonConverter(typeof(CaseIdJson))]
public readonly record struct CaseId(Guid Value) : IComparable<CaseId>
{
    public int CompareTo(CaseId other) => Value.CompareTo(other.Value);

    public override string ToString() => Value.ToString("N");

    private sealed class CaseIdJson : JsonConverter<CaseId>
    {
        public override CaseId Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(Guid.Parse(reader.GetString()!));

        public override void Write(Utf8JsonWriter writer, CaseId value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.ToString());
    }
}

/// <summary>The id of a person in the register: an applicant, a member or a non-member. A person keeps it on becoming a member.</summary>
[JsonConverter(typeof(PersonIdJson))]
public readonly record struct PersonId(int Value) : IComparable<PersonId>
{
    public int CompareTo(PersonId other) => Value.CompareTo(other.Value);

    public override string ToString() => Value.ToString(CultureInfo.InvariantCulture);

    private sealed class PersonIdJson : JsonConverter<PersonId>
    {
        public override PersonId Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(reader.GetInt32());

        public override void Write(Utf8JsonWriter writer, PersonId value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(value.Value);
    }
}

/// <summary>A Party organisation: province, committee, grassroots organisation, cell.</summary>
[JsonConverter(typeof(OrganisationIdJson))]
public readonly record struct OrganisationId(int Value) : IComparable<OrganisationId>
{
    public int CompareTo(OrganisationId other) => Value.CompareTo(other.Value);

    public override string ToString() => Value.ToString(CultureInfo.InvariantCulture);

    private sealed class OrganisationIdJson : JsonConverter<OrganisationId>
    {
        public override OrganisationId Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) => new(reader.GetInt32());

        public override void Write(Utf8JsonWriter writer, OrganisationId value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(value.Value);
    }
}
