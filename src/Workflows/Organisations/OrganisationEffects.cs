using System.Text.Json.Serialization;
using Procedures.Running;

namespace Procedures.Organisations;

/// <summary>A change of the tree that a case makes. It is decided by the same rules as a manual change.</summary>
public abstract record OrganisationEffect : TreeEffect
{
    private protected OrganisationEffect() { }

    private protected abstract OrganisationAct CreateAct(TreeContext context);

    public override Text? FindRefusal(TreeContext context) =>
        OrganisationActs.Decide(CreateAct(context), CreateFacts(context)).Refusal is { } refusal
            ? SentenceOf(refusal)
            : null;

    public override TreeChange ComputeChange(TreeContext context) =>
        TreeChange.From(OrganisationActs.Decide(CreateAct(context), CreateFacts(context)));

    private protected static OrganisationFacts CreateFacts(TreeContext context) =>
        new(context.Directory, context.Today, context.Now);

    private protected static Text SentenceOf(Refusal refusal) =>
        refusal.Errors.Values.SelectMany(sentences => sentences).FirstOrDefault() ?? refusal.Sentence;
}

/// <summary>A new organisation below another one (below the case's, when none is named). Without a code it gets the next free one.</summary>
public sealed record OrganisationFounded(
    [property: JsonRequired] string Name,
    [property: JsonRequired] string Type,
    [property: JsonRequired] DateOnly From,
    string? Code = null,
    OrganisationId? Parent = null,
    string? Area = null,
    string? Flags = null
) : OrganisationEffect
{
    private protected override OrganisationAct CreateAct(TreeContext context) =>
        new FoundOrganisation(
            new OrganisationProfile(Name, Name, Code ?? "", Type, Area: Area, Flags: Flags ?? ""),
            Parent ?? Place,
            From
        );
}

/// <summary>Changes an organisation's name, type, area, flags or parent from a given date. Values that are not given stay the same.</summary>
public sealed record OrganisationChanged(
    [property: JsonRequired] DateOnly From,
    string? Name = null,
    string? Type = null,
    OrganisationId? Parent = null,
    string? Area = null,
    string? Flags = null
) : OrganisationEffect
{
    public override Text? FindRefusal(TreeContext context)
    {
        if (context.Directory.Find(Place) is not { } organisation)
            return new("Không tìm thấy tổ chức này.", "Organisation not found.");
        if (HasEdits(organisation, context) && base.FindRefusal(context) is { } editRefusal)
            return editRefusal;
        return
            Parent is { } parent
            && OrganisationActs.Decide(new MoveOrganisation(Place, parent, From), CreateFacts(context)).Refusal
                is { } moveRefusal
            ? SentenceOf(moveRefusal)
            : null;
    }

    public override TreeChange ComputeChange(TreeContext context)
    {
        var changed = HasEdits(context.Directory.Get(Place), context)
            ? base.ComputeChange(context)
            : new TreeChange([], [], []);
        if (Parent is not { } parent)
            return changed;
        return TreeChange.From(
            OrganisationActs.Decide(
                new MoveOrganisation(Place, parent, From),
                CreateFacts(
                    context with
                    {
                        Directory = context.Directory.Replacing(changed.Organisations, changed.Posts),
                    }
                )
            )
        );
    }

    private protected override OrganisationAct CreateAct(TreeContext context)
    {
        var seen = OrganisationProfile.From(context.Directory.Get(Place), context.Today);
        return new EditOrganisation(Place, seen, ApplyEditsTo(seen), From);
    }

    private bool HasEdits(Organisation organisation, TreeContext context) =>
        OrganisationProfile.From(organisation, context.Today) is var seen && seen != ApplyEditsTo(seen);

    private OrganisationProfile ApplyEditsTo(OrganisationProfile seen) =>
        seen with
        {
            Name = Name ?? seen.Name,
            NameEn = Name ?? seen.NameEn,
            Type = Type ?? seen.Type,
            Area = Area ?? seen.Area,
            Flags = Flags ?? seen.Flags,
        };
}

/// <summary>
/// Dissolves an organisation from a given date. Its members must have left before. Its posts end, and its open cases and papers go to the
/// successor.
/// </summary>
public sealed record OrganisationDissolved([property: JsonRequired] DateOnly From, OrganisationId? Successor = null)
    : OrganisationEffect
{
    public override Text? FindRefusal(TreeContext context) =>
        context.MembersOf(Place, From) is > 0 and var members
            ? OrganisationActs.MembersWithoutCell(members)
            : base.FindRefusal(context);

    private protected override OrganisationAct CreateAct(TreeContext context) =>
        new EndOrganisation(Place, From.AddDays(-1), Successor);
}
