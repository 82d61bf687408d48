using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Steps;

namespace Procedures.Api.Portal.Cases.WorkItems.Steps;

/// <summary>Sorts the fields of a meeting into the parts of its form. The page and the printed form have the same order.</summary>
internal sealed class MeetingLayout(WorkItemView item, FormErrors errors)
{
    /// <summary>The checklists, whose rows the user only ticks off.</summary>
    public IEnumerable<FieldView> Ticked => Fields.Where(input => input.Shown && IsChecklist(input));

    public IEnumerable<FieldView> Open => OrdinaryFields.Where(IsOpen);

    /// <summary>The optional extras, each folded under its own name.</summary>
    public IEnumerable<FieldView> Added => OrdinaryFields.Where(IsOptionalExtra);

    /// <summary>The details of the meeting, such as its date, place and chair.</summary>
    public IEnumerable<FieldView> Head => Fields.Where(IsHeadField).Except(OfVotes);

    /// <summary><see cref="Head"/> for the screen, where the date may be only a suggestion.</summary>
    public IEnumerable<FieldView> HeadToFill => Head.Select(WithSuggestedDate);

    /// <summary>The fields that a meeting needs only when it takes the votes of other cases.</summary>
    public IReadOnlyList<FieldView> OfVotes =>
        field ??= Fields.Any(input => input is { Id: MeetingFields.SecondPerson, Required: false })
            ?
            [
                .. Fields.Where(input =>
                    input.Id
                        is MeetingFields.SecondPerson
                            or PaperConfirmation.Id
                            or GradedFields.StandIn
                            or SittingFields.RollChanges
                ),
            ]
            : [];

    public IEnumerable<FieldView> Folded => OrdinaryFields.Where(IsFolded);

    private IReadOnlyList<FieldView> Fields => item.Form.Fields;

    /// <summary>The first required choice with only a few options, such as how long the meeting took.</summary>
    public FieldView? Quick =>
        field ??= Fields.FirstOrDefault(input =>
            input
                is { Type: FieldType.Choice, Required: true, Shown: true, OnlyWith: null, Options.Count: > 1 and <= 4 }
        );

    private IReadOnlyList<FieldView> OrdinaryFields =>
        field ??= [
            .. Fields.Where(input =>
                input is { Shown: true, OnlyWith: null }
                && input.Id
                    is not (
                        MeetingFields.Roll
                        or MeetingFields.Rest
                        or MeetingFields.AllInFavour
                        or MeetingFields.Motions
                        or MeetingFields.OwnMotions
                    )
                && !OfVotes.Contains(input)
                && !IsHeadField(input)
                && input != Quick
                && !IsChecklist(input)
            ),
        ];

    private FieldView? MainText =>
        OrdinaryFields.FirstOrDefault(input => input is { Type: FieldType.LongText, Id: not MeetingFields.Dissent });

    public FieldView? Motions => Fields.FirstOrDefault(input => input is { Id: MeetingFields.Motions, Shown: true });

    public FieldView? OwnMotions =>
        Fields.FirstOrDefault(input => input is { Id: MeetingFields.OwnMotions, Shown: true });

    /// <summary>The page shows what the minutes print, and every answer that is prefilled.</summary>
    private bool IsHeadField(FieldView field) =>
        field.Id
            is MeetingFields.MeetingDate
                or MeetingFields.Place
                or MeetingFields.Chair
                or MeetingFields.MinutesTaker
                or PaperConfirmation.Id
        || field is { Given: not null, Type: FieldType.YesNo or FieldType.Number or FieldType.Choice }
            && field != Quick;

    /// <summary>Without an invitation, nobody has named the day. The usual day of the month is then offered, and not filled in.</summary>
    private FieldView WithSuggestedDate(FieldView field)
    {
        if (field.Id != MeetingFields.MeetingDate)
            return field;
        if (item.Sheet is not { Finished.Count: 0 })
            return field with { LikelyDays = [] };
        var isUsualDay = item.Draft is null && field.ValueWords != field.LikelyDays[0].Id;
        return field with { IsGuess = true, Value = isUsualDay ? null : field.Value };
    }

    /// <summary>True for a list whose rows already exist and only have to be ticked off.</summary>
    private bool IsChecklist(FieldView field) =>
        field.Id == MeetingFields.Lines && item.Lines.Any(line => !line.IsAlone)
        || field is { Type: FieldType.Repeat, Value: { ValueKind: JsonValueKind.Array } rows }
            && rows.GetArrayLength() > 0
            && rows.EnumerateArray().All(row => row.Property(field.Fields![0].Id) is not null)
            && field.Fields?.Any(column => column.Id == MeetingFields.Done) == true;

    /// <summary>Fields that must be written or corrected are shown open, and so are attached files. The others are folded.</summary>
    private bool IsOpen(FieldView field) =>
        field == MainText
        || field is { Required: true, Value: null } or { Type: FieldType.File, Value: not null }
        || HasError(field);

    /// <summary>Optional extras of a meeting, each folded under its own name: a proposal, tasks for the next month.</summary>
    private bool IsOptionalExtra(FieldView field) =>
        !IsOpen(field)
        && field is { Required: false, Type: FieldType.LongText or FieldType.Repeat or FieldType.File }
        && field.Id is not (MeetingFields.Lines or MeetingFields.Dissent)
        && field.Fields?.Any(column => column.Id == MeetingFields.Done) != true;

    private bool IsFolded(FieldView field) => !IsOpen(field) && !IsOptionalExtra(field);

    public bool HasError(FieldView field) =>
        errors.ByPath.Keys.Any(path => path == field.Id || path.StartsWith(field.Id + "[", StringComparison.Ordinal));
}
