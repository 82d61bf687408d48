using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>The name of a case, and the names of the people in it.</summary>
internal sealed class CaseNames(Run run) : RunPart(run)
{
    private const int MaxTitleLength = 160;

    /// <summary>More names than fit into a title. The others are not looked up.</summary>
    private const int MaxRowsInTitle = 30;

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

    /// <summary>
    /// Takes the subject's details and the names in the title from the register again. A closed case takes a member's name as of its last
    /// day, so it follows a correction, but not a later change of name. Papers are printed from earlier entries, and do not change.
    /// </summary>
    internal Decision FollowDetails()
    {
        FollowSubject();
        var stepOfTitle = Definition.Nodes.GetValueOrDefault(Definition.Title?.Split('.')[0] ?? "");
        if (
            stepOfTitle is HumanStep step
            && TitleFieldOf(step) is [.., { Type: FieldType.Member or FieldType.Organisation }]
        )
        {
            if (State.Visits.ContainsKey(step.Id))
                NameCase(step);
            else
                NameAfterFirstForm();
        }
        Run.TakingBack.PreserveUndo();
        return Accept(Nothing);
    }

    /// <summary>
    /// Refreshes the subject for a step that has a paper, so that the paper is right even if
    /// <see cref="FollowDetails"/> has not run yet. A shared sheet is left out, because it would read the
    /// register once for each row.
    /// </summary>
    internal void FollowRename(HumanStep step)
    {
        if (step.Together is null && Definition.Papers.Any(paper => paper.Of.Contains(step.Id)))
            FollowSubject();
    }

    private void FollowSubject()
    {
        var subject = CurrentSubject();
        if (subject != State.Subject)
            Emit(new SubjectLookedUp(subject.Name, subject.Facts));
    }

    private Subject CurrentSubject()
    {
        var subject = State.Subject;
        if (subject.Person is not { } person)
            return !State.IsClosed && subject.Organisation is { } id && Facts.Organisations.Find(id) is { } organisation
                ? subject with
                {
                    Name = organisation.Name,
                }
                : subject;
        var record = State.ClosedAt is { } closed
            ? Facts.Member(person, closed.Day)
            : Run.PendingRegister.Member(person);
        if (record is null)
            return subject;
        var current = subject with { Name = record.Name, Facts = SubjectFacts.From(record) };
        // an applicant's case has no dates of membership until it has written into the register
        if (State.IsClosed || subject.Facts.State is null)
            return subject.WithNameOf(current);
        var known = subject.Facts;
        return current with
        {
            Facts = current.Facts with { State = known.State, Cell = known.Cell, Helper = known.Helper },
        };
    }

    /// <summary>Takes the case's title from what was just typed. A column gives the values of all its rows.</summary>
    internal void NameCase(HumanStep step)
    {
        if (TitleFieldOf(step) is not [.., var field] path)
            return;
        var value = Values().GetValue(Definition.Title!);
        var isColumn = path.Length > 1;
        SetTitle(isColumn ? FormatRows(field, value.Items) : FormatValue(field, value));
    }

    /// <summary>A case that is named after the members on its list gets their names as soon as it is opened for them.</summary>
    internal void NameAfterFirstForm()
    {
        // an answer is named after its request
        if (Definition.RequestRole is RequestRole.Answers && State.Parent is { } request)
            SetTitle(request.Name);
        foreach (var item in State.WorkItems.Values)
        {
            if (item.Prefill is not { } form)
                continue;
            if (TitleFieldOf(Definition.Step(item.Step)) is not [var list, { Type: FieldType.Member } column])
                continue;
            var rows = Value.GetValue(form, list.Id).Items.OfType<ObjectValue>().Take(MaxRowsInTitle);
            var members = rows.Select(row => Value.GetValue(row.Json, column.Id));
            // nobody has checked this form yet, so it must not reveal the name of somebody from elsewhere
            SetTitle(FormatRows(column, members.Where(BelongsHere)));
        }
    }

    private bool BelongsHere(Value member) =>
        member.Whole is { } id
        && Facts.Member(new PersonId(id), Today) is { } record
        && Facts.Organisations.IsWithin(record.Cell, State.Organisation, Today);

    /// <summary>
    /// Returns the field of this step that names the case, or a repeat and its column. Restricted and private values never do.
    /// </summary>
    private Field[] TitleFieldOf(HumanStep step)
    {
        if (Definition.Title?.Split('.') is not [var stepId, var id, .. var columnId] || stepId != step.Id)
            return [];
        if (step.Class.IsNeedToKnow() || step.Field(id) is not { } field)
            return [];
        Field[] path = [field, .. field.Fields.Where(column => columnId.Contains(column.Id))];
        var isFound = path.Length == columnId.Length + 1;
        return isFound && path.All(part => part is { Private: false, Identity: false }) ? path : [];
    }

    private string FormatRows(Field column, IEnumerable<Value> cells) =>
        string.Join(", ", cells.Take(MaxRowsInTitle).Select(cell => FormatValue(column, cell)).Distinct());

    private void SetTitle(string typed)
    {
        var title = typed.CollapseWhitespace();
        if (title.Length > MaxTitleLength)
            title = title[..MaxTitleLength].TrimEnd() + "…";
        if (title.Length > 0 && title != State.Title)
            Emit(new CaseNamed(title));
    }

    internal string FormatValue(Field field, Value value) => FieldPrinter.Print(Run, Values(), field, value).Vi;

    internal void LookUpSubject()
    {
        if (Facts.Member(State.Subject.Person!.Value, Today) is { } record)
            Emit(new SubjectLookedUp(record.Name, SubjectFacts.From(record)));
    }

    internal string NameOf(PersonId? person) =>
        person is { } id ? Run.PendingRegister.Member(id)?.Name ?? Facts.Organisations.NameOf(id) ?? "" : "";
}
