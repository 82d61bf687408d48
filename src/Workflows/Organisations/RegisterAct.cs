using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>The paper on which a change of the register is based.</summary>
public sealed record PaperMark(string Number, DateOnly? Date = null)
{
    public override string ToString() => Date is { } day ? $"{Number}, {day.Print()}" : Number;
}

/// <summary>
/// A manual change of the register. It can be serialised, and a waiting proposal is stored in this form. <see cref="Name"/> is its
/// permanent name in the audit log.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(AddMember), "member-added")]
[JsonDerivedType(typeof(EditMember), "member-edited")]
[JsonDerivedType(typeof(MoveMember), "member-moved")]
[JsonDerivedType(typeof(RecogniseMember), "member-recognised")]
[JsonDerivedType(typeof(EndMember), "membership-ended")]
[JsonDerivedType(typeof(AmendMember), "member-amended")]
[JsonDerivedType(typeof(RemoveMember), "member-removed")]
[JsonDerivedType(typeof(RestoreOrganisation), "organisation-restored")]
[JsonDerivedType(typeof(FoundOrganisation), "organisation-founded")]
[JsonDerivedType(typeof(EditOrganisation), "organisation-edited")]
[JsonDerivedType(typeof(MoveOrganisation), "organisation-moved")]
[JsonDerivedType(typeof(EndOrganisation), "organisation-ended")]
public abstract record RegisterAct
{
    private protected RegisterAct() { }

    [JsonIgnore]
    public abstract string Name { get; }

    /// <summary>The day from which the change applies; null for a correction of all days.</summary>
    [JsonIgnore]
    public abstract DateOnly? Since { get; }

    /// <summary>The paper on which the change is based.</summary>
    [JsonIgnore]
    public virtual PaperMark? On => null;

    /// <summary>The reason that the user gave for the change.</summary>
    [JsonIgnore]
    public virtual string? Why => null;
}

/// <summary>An act on a person of the register.</summary>
public abstract record MemberAct(PersonId Person) : RegisterAct;

/// <summary>Adds a person who came from elsewhere or was missing from the register.</summary>
/// <param name="From">the first day on which the person belongs to the cell</param>
/// <param name="Another">the user confirms that an existing person with this name and date of birth is somebody else</param>
public sealed record AddMember(MemberRecord Record, DateOnly From, bool Another = false) : MemberAct(Record.Id)
{
    [JsonIgnore]
    public override string Name => "member-added";

    [JsonIgnore]
    public override DateOnly? Since => From;
}

/// <summary>Changes values of a record from a day on. Without a day, it corrects them for all days and needs a reason.</summary>
/// <param name="Seen">the record as the editing user saw it</param>
public sealed record EditMember(
    MemberRecord Seen,
    MemberRecord Wanted,
    DateOnly? From,
    PaperMark? Paper = null,
    string? Reason = null
) : MemberAct(Seen.Id)
{
    [JsonIgnore]
    public override string Name => From is null ? "register-corrected" : "member-changed";

    [JsonIgnore]
    public override DateOnly? Since => From;

    [JsonIgnore]
    public override PaperMark? On => Paper;

    [JsonIgnore]
    public override string? Why => Reason;
}

/// <summary>A transfer to another cell, decided on paper.</summary>
public sealed record MoveMember(PersonId Person, OrganisationId To, DateOnly From, PaperMark? Paper) : MemberAct(Person)
{
    [JsonIgnore]
    public override string Name => "member-moved";

    [JsonIgnore]
    public override DateOnly? Since => From;

    [JsonIgnore]
    public override PaperMark? On => Paper;
}

/// <summary>The person was recognised as a full member by a decision on paper.</summary>
/// <param name="From">the first day as a full member, which is the day probation ended</param>
public sealed record RecogniseMember(PersonId Person, DateOnly From, PaperMark? Paper) : MemberAct(Person)
{
    [JsonIgnore]
    public override string Name => "member-recognised";

    [JsonIgnore]
    public override DateOnly? Since => From;

    [JsonIgnore]
    public override PaperMark? On => Paper;
}

/// <summary>The member died, or the membership ended by a decision on paper.</summary>
/// <param name="State">one of the states in which membership has ended</param>
public sealed record EndMember(PersonId Person, string State, DateOnly From, PaperMark? Paper = null)
    : MemberAct(Person)
{
    [JsonIgnore]
    public override string Name => State == MemberStates.Deceased ? "death-noted" : "membership-ended";

    [JsonIgnore]
    public override DateOnly? Since => From;

    [JsonIgnore]
    public override PaperMark? On => Paper;
}

/// <summary>An act on an organisation of the register.</summary>
public abstract record OrganisationAct(OrganisationId Organisation) : RegisterAct;

/// <summary>A new organisation. Without a code it gets the next free one.</summary>
public sealed record FoundOrganisation(
    OrganisationProfile Profile,
    OrganisationId Parent,
    DateOnly From,
    PaperMark? Paper = null
) : OrganisationAct(default(OrganisationId))
{
    /// <summary>See <see cref="Organisations.Organisation.ProvisionalCode"/>.</summary>
    public bool HasProvisionalCode { get; init; }

    [JsonIgnore]
    public override string Name => "organisation-founded";

    [JsonIgnore]
    public override DateOnly? Since => From;

    [JsonIgnore]
    public override PaperMark? On => Paper;
}

/// <summary>Changes values of an organisation from a day on. Without a day, it is a correction and needs a reason.</summary>
public sealed record EditOrganisation(
    OrganisationId Organisation,
    OrganisationProfile Seen,
    OrganisationProfile Wanted,
    DateOnly? From,
    PaperMark? Paper = null,
    string? Reason = null
) : OrganisationAct(Organisation)
{
    [JsonIgnore]
    public override string Name => From is null ? "register-corrected" : "organisation-changed";

    [JsonIgnore]
    public override DateOnly? Since => From;

    [JsonIgnore]
    public override PaperMark? On => Paper;

    [JsonIgnore]
    public override string? Why => Reason;
}

/// <summary>Gives an organisation another parent from a day on.</summary>
public sealed record MoveOrganisation(
    OrganisationId Organisation,
    OrganisationId Parent,
    DateOnly From,
    PaperMark? Paper = null
) : OrganisationAct(Organisation)
{
    [JsonIgnore]
    public override string Name => "organisation-moved";

    [JsonIgnore]
    public override DateOnly? Since => From;

    [JsonIgnore]
    public override PaperMark? On => Paper;
}

/// <summary>Ends an organisation: it is merged into another one, or dissolved.</summary>
/// <param name="LastDay">the last day on which it exists</param>
/// <param name="Into">for a merger: the organisation that gets its members, children, open cases and later papers</param>
/// <param name="Keep">posts whose holders keep them at <paramref name="Into"/>; all others end</param>
public sealed record EndOrganisation(
    OrganisationId Organisation,
    DateOnly LastDay,
    OrganisationId? Into = null,
    ImmutableArray<int> Keep = default,
    PaperMark? Paper = null
) : OrganisationAct(Organisation)
{
    [JsonIgnore]
    public override string Name => Into is null ? "organisation-dissolved" : "organisation-merged";

    [JsonIgnore]
    public override DateOnly? Since => LastDay.AddDays(1);

    [JsonIgnore]
    public override PaperMark? On => Paper;
}
