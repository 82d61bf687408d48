using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>The name of a case, and the names of the people in it.</summary>
internal sealed class CaseNames(Run run) : RunPart(run)
{
    private const int LongestTitle = 160;

    /// <summary>Cases about organisations that were opened without their name get it with the next step.</summary>
    internal void NameSubject()
    {
        if (State.Subject is { Kind: Subject.OrganisationKind, Name: "" } unnamed)
            Emit(
                new SubjectLookedUp(
                    Facts.Organisations.NameOf(unnamed.Organisation ?? State.Organisation),
                    unnamed.Facts
                )
            );
    }

    /// <summary>Takes the case's title from what was just typed. Need-to-know and private values never become the title.</summary>
    internal void NameCase(HumanStep step)
    {
        if (
            Definition.Title?.Split('.', 2) is not [var named, var rest]
            || named != step.Id
            || step.Class.IsNeedToKnow()
            || step.Field(rest) is not { Private: false, Identity: false } field
        )
            return;
        var words = string.Join(
            ' ',
            WordsOf(field, Values().At(Definition.Title)).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        );
        if (words.Length > LongestTitle)
            words = words[..LongestTitle].TrimEnd() + "…";
        if (words.Length > 0 && words != State.Title)
            Emit(new CaseNamed(words));
    }

    internal string WordsOf(Field field, Value value) =>
        field.Type switch
        {
            FieldType.Choice or FieldType.MultiChoice => string.Join(
                ", ",
                value.Items.Select(item =>
                    field.Options.FirstOrDefault(option => option.Id == item.Print())?.Label.Vi ?? item.Print()
                )
            ),
            FieldType.Member => value.Number is { } person
                ? Facts.Member(new PersonId((int)person), Today)?.Name ?? ""
                : "",
            FieldType.Organisation => value.Number is { } organisation
                ? Facts.Organisations.NameOf(new OrganisationId((int)organisation))
                : "",
            _ => value.Print(),
        };

    internal void LookUpSubject()
    {
        if (Facts.Member(State.Subject.Person!.Value, Today) is { } record)
            Emit(new SubjectLookedUp(record.Name, SubjectFacts.Of(record)));
    }

    internal string NameOf(PersonId? person) =>
        person is { } id ? Run.PendingRegister.Member(id)?.Name ?? Facts.Organisations.NameOf(id) ?? "" : "";
}
