using Procedures.Organisations;

namespace Procedures.Figures.Forms;

/// <summary>Form 5: grassroots organisations, those below them and their members, by the kind of place. Each part adds up to its first line.</summary>
public sealed record KindForm()
    : ReportForm(
        5,
        new("Tổ chức cơ sở đảng và đảng viên theo loại hình", "Grassroots organisations and members by sector")
    )
{
    private const string Members = "kind-members";

    private static readonly ImmutableArray<(string Id, Text Name, Func<string, bool> Is)> Parts =
    [
        ("kind-committees", new("Đảng bộ cơ sở", "Grassroots committees"), type =>
            type == OrganisationTypes.GrassrootsCommittee
        ),
        ("kind-cells", new("Chi bộ cơ sở", "Grassroots cells"), type => type == OrganisationTypes.GrassrootsCell),
        (
            "kind-below",
            new("Đảng bộ bộ phận, chi bộ trực thuộc", "Sectional organisations and subordinate cells"),
            type => type == OrganisationTypes.Cell || OrganisationTypes.IsSectional(type)
        ),
        (Members, new("Đảng viên", "Members"), _ => false),
    ];

    public override IEnumerable<FormRow> Rows(ReportFormContext context)
    {
        foreach (var (at, part) in Parts.Index())
        {
            yield return new(part.Id, part.Name) { Mark = $"{at + 1}" };
            foreach (var (id, name) in OrganisationKinds.All)
                yield return new($"{part.Id}.{id}", name, 1);
            if (context.Shown.Contains($"{part.Id}.{OrganisationKinds.Unspecified}"))
                yield return new(
                    $"{part.Id}.{OrganisationKinds.Unspecified}",
                    new("Chưa ghi loại hình", "Type not recorded"),
                    1
                )
                {
                    IsRare = true,
                };
        }
    }

    internal override void Count(UnitFacts unit, FormTally tally)
    {
        foreach (var part in Parts)
        {
            tally.Set(part.Id, 0, unit.IsKnown);
            foreach (var (id, _) in OrganisationKinds.All)
                tally.Set($"{part.Id}.{id}", 0, unit.IsKnown);
        }
        var kinds = new Dictionary<OrganisationId, string>();
        foreach (var (organisation, type, kind) in unit.Organisations)
        {
            kinds[organisation.Id] = kind;
            foreach (var part in Parts.Where(part => part.Is(type)))
                Add(part.Id, kind, 1);
        }
        foreach (var (cell, count) in unit.Members.CountBy(member => member.Cell))
            Add(Members, kinds.GetValueOrDefault(cell, OrganisationKinds.Unspecified), count);

        void Add(string part, string kind, int count)
        {
            tally.Add(part, unit.IsKnown, count);
            tally.Add($"{part}.{kind}", unit.IsKnown, count);
        }
    }
}
