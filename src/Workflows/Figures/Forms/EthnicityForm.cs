using Procedures.Organisations;

namespace Procedures.Figures.Forms;

/// <summary>Form 4: members by ethnicity, with the women among them.</summary>
public sealed record EthnicityForm()
    : ReportForm(4, new("Đảng viên theo dân tộc, tôn giáo", "Members by ethnicity and religion"))
{
    private const string Prefix = "ethnicity.",
        Women = "ethnicity-women.",
        NotEntered = "-";

    public override IEnumerable<FormRow> Rows(ReportFormContext context)
    {
        yield return new(Figure.Members, new("Tổng số đảng viên", "All members")) { Mark = "I" };
        yield return new(Figure.Members + MemberLines.Women, new("Trong đó: phụ nữ", "Of whom: women"), 1);
        // the country's largest group first, then the others by name, and members without an entry last
        foreach (
            var id in context
                .SuffixesOf(Prefix)
                .OrderBy(id =>
                    id switch
                    {
                        "kinh" => 0,
                        "other" => 2,
                        NotEntered => 3,
                        _ => 1,
                    }
                )
                .ThenBy(id => Ethnicities.NameOf(id), StringComparer.Ordinal)
        )
        {
            yield return new(
                Prefix + id,
                id == NotEntered ? new("Chưa ghi dân tộc", "Not recorded") : Ethnicities.LabelOf(id),
                1
            )
            {
                IsRare = true,
            };
            yield return new(Women + id, new("Trong đó: phụ nữ", "Of whom: women"), 2) { IsRare = true };
        }
        yield return new(null, new("Tôn giáo", "Religion")) { Mark = "II" };
        foreach (var row in DetailGroup.Religion.Rows(Figure.Members, context))
            yield return row;
    }

    internal override void Count(UnitFacts unit, FormTally tally)
    {
        foreach (var ((ethnicity, sex), count) in unit.Members.CountBy(member => (member.Ethnicity, member.Sex)))
        {
            // an imported spelling may contain a dot, which separates the parts of an id
            var id = ethnicity.Length == 0 ? NotEntered : ethnicity.Replace('.', ' ');
            tally.Add(Prefix + id, unit.IsKnown, count);
            tally.Add(Women + id, unit.IsKnown, sex == "female" ? count : 0);
        }
    }
}
