using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>The events in a person's history that can be given another day or undone.</summary>
public enum MemberEvent
{
    /// <summary>Death, or another end of membership.</summary>
    End,

    /// <summary>The last move to another cell.</summary>
    Move,

    /// <summary>The removal of the person's entry. It can only be undone.</summary>
    Removal,
}

/// <summary>The last event of a kind happened on another day, or not at all.</summary>
/// <param name="From">the correct day; null: it did not happen</param>
public sealed record AmendMember(PersonId Person, MemberEvent Event, DateOnly? From, string? Reason) : MemberAct(Person)
{
    [JsonIgnore]
    public override string Name => From is null ? "member-act-undone" : "member-act-redated";

    [JsonIgnore]
    public override DateOnly? Since => From;

    [JsonIgnore]
    public override string? Why => Reason;
}

/// <summary>An entry was made by mistake. It counts on no day, and its history stays readable.</summary>
/// <param name="SameAs">the other entry of the same person, which gets the cases and records; null: there is none</param>
public sealed record RemoveMember(PersonId Person, PersonId? SameAs, string? Reason) : MemberAct(Person)
{
    [JsonIgnore]
    public override string Name => SameAs is null ? "member-removed" : "members-joined";

    [JsonIgnore]
    public override DateOnly? Since => null;

    [JsonIgnore]
    public override string? Why => Reason;
}

/// <summary>The merger or dissolution of an organisation was noted by mistake.</summary>
public sealed record RestoreOrganisation(OrganisationId Organisation, string? Reason) : OrganisationAct(Organisation)
{
    [JsonIgnore]
    public override string Name => "organisation-restored";

    [JsonIgnore]
    public override DateOnly? Since => null;

    [JsonIgnore]
    public override string? Why => Reason;
}
