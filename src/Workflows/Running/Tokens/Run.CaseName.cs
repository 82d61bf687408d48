using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What a case is called: its subject's name, or the words of the field that the drawing names it by.</summary>
internal sealed partial class Run
{
    private const int LongestTitle = 160;

    /// <summary>Whom the case is about, with the name and the dates of the register.</summary>
    private Subject Known(Subject subject, OrganisationId at)
    {
        if (subject is { Kind: Subject.Member, Person: { } person })
        {
            var record = facts.Member(person, Today);
            RefuseUnless(
                record is not null,
                Refusal.At(
                    "subject.id",
                    "unknown-member",
                    new("Không tìm thấy đảng viên này trong danh sách.", "There is no such member in the register.")
                )
            );
            return subject with { Name = record!.Name, Facts = SubjectFacts.Of(record) };
        }
        if (subject.Kind != Subject.OrganisationKind)
            return subject;
        var organisation = subject.Organisation ?? at;
        RefuseUnless(
            facts.Organisations.Find(organisation) is not null,
            Refusal.At(
                "subject.id",
                "unknown-organisation",
                new("Không tìm thấy tổ chức này trong danh sách.", "There is no such organisation in the register.")
            )
        );
        return subject with { Organisation = organisation, Name = facts.Organisations.NameOf(organisation) };
    }

    /// <summary>Cases about organisations that were opened without their name get it with the next step.</summary>
    private void NameSubject()
    {
        if (State.Subject is { Kind: Subject.OrganisationKind, Name: "" } unnamed)
            Emit(
                new SubjectLookedUp(
                    facts.Organisations.NameOf(unnamed.Organisation ?? State.Organisation),
                    unnamed.Facts
                )
            );
    }

    /// <summary>Takes the case's title from what was just typed. What only a circle or its own person may know names nothing.</summary>
    private void NameCase(HumanStep step)
    {
        if (
            definition.Title?.Split('.', 2) is not [var named, var rest]
            || named != step.Id
            || step.Class.IsNeedToKnow()
            || step.Field(rest) is not { Private: false, Identity: false } field
        )
            return;
        var words = string.Join(
            ' ',
            WordsOf(field, Values().At(definition.Title)).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        );
        if (words.Length > LongestTitle)
            words = words[..LongestTitle].TrimEnd() + "…";
        if (words.Length > 0 && words != State.Title)
            Emit(new CaseNamed(words));
    }

    private string WordsOf(Field field, Value value) =>
        field.Type switch
        {
            FieldType.Choice or FieldType.MultiChoice => string.Join(
                ", ",
                value.Items.Select(item =>
                    field.Options.FirstOrDefault(option => option.Id == item.Print())?.Label.Vi ?? item.Print()
                )
            ),
            FieldType.Member => value.Number is { } person
                ? facts.Member(new PersonId((int)person), Today)?.Name ?? ""
                : "",
            FieldType.Organisation => value.Number is { } organisation
                ? facts.Organisations.NameOf(new OrganisationId((int)organisation))
                : "",
            _ => value.Print(),
        };
}
