using System.Runtime.CompilerServices;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Steps;

namespace Procedures.Api.Portal.Cases.WorkItems.Inbox;

/// <summary>Gives the usual answer to the rows of a sheet that have none.</summary>
internal static class UsualRows
{
    /// <summary>A cache. Every line of a sheet needs the empty choices, and finding them reads every line.</summary>
    private static readonly ConditionalWeakTable<BulkCompletionView, FieldView[]> EmptyChoicesBySheet = [];

    /// <summary>From the most exact count to the least.</summary>
    private static readonly string[] BallotCounts =
    [
        VoteSheetFields.Valid,
        VoteSheetFields.Collected,
        VoteSheetFields.Issued,
        VoteSheetFields.Present,
    ];

    /// <summary>The input that holds a column's value for all empty rows.</summary>
    public static string InputNameOf(FieldView column) => $"all.{column.Id}";

    /// <summary>The columns of points that several rows still lack.</summary>
    public static IEnumerable<FieldView> EmptyColumns(BulkCompletionView sheet) =>
        PointColumns(sheet)
            .Where(column => OpenLines(sheet).Count(line => line.Field(column.Id) is { Value: null }) > 1);

    /// <summary>The required choices below the rows that several rows still lack. They are asked once, above the rows.</summary>
    public static IEnumerable<FieldView> EmptyChoices(BulkCompletionView sheet) =>
        EmptyChoicesBySheet.GetValue(sheet, view => [.. FindEmptyChoices(view)]);

    private static IEnumerable<FieldView> FindEmptyChoices(BulkCompletionView sheet) =>
        from choice in RequiredChoices(sheet)
        where choice.Field.Value is null
        group choice.Field by choice.Field.Id into lacking
        where lacking.Count() > 1
        select lacking.First();

    /// <summary>The inputs that give each empty choice the answer for all rows.</summary>
    public static IEnumerable<(string Path, string Answer)> GetChoicesToFill(
        BulkCompletionView sheet,
        SheetForm typed
    ) =>
        from choice in RequiredChoices(sheet)
        let answer = typed.ValueForAllRows(choice.Field)
        where answer is not null && typed.ValueOf(choice.Line, choice.Field.Id) is null
        select (SheetForm.Path(choice.Line, choice.Field.Id), answer);

    /// <summary>The grade that usually gets all votes of a row; null if the row has no ballot, or no grade was proposed.</summary>
    public static BallotGradeView? UsualGradeOf(BulkLineView line) =>
        line is { IsOpen: true, IsAlone: false } ? line.Field(GradedFields.Votes)?.Ballot?.Usual : null;

    /// <summary>The lines whose points are filled from the input for all rows, with those points.</summary>
    public static IEnumerable<(BulkLineView Line, FieldView Column, string Points)> GetPointsToFill(
        BulkCompletionView sheet,
        SheetForm typed
    ) =>
        from column in PointColumns(sheet)
        let points = typed.ValueForAllRows(column)
        where points is not null
        from line in OpenLines(sheet)
        where line.Field(column.Id) is not null && typed.ValueOf(line, column.Id) is null
        select (line, column, points);

    /// <summary>The inputs that give all valid votes of a row to its usual grade. A row with votes for another grade stays as it is.</summary>
    /// <param name="only">the key of one line, or null for all lines</param>
    public static IEnumerable<(string Path, string Votes)> GetVotesToFill(
        BulkCompletionView sheet,
        SheetForm typed,
        string? only
    )
    {
        foreach (var line in OpenLines(sheet).Where(line => only is null || only == line.Key.ToString()))
        {
            if (UsualGradeOf(line) is not { } usual)
                continue;
            var grades = line.Field(GradedFields.Votes)!.Ballot!.Grades;
            var isSplit = grades.Any(grade =>
                grade.Id != usual.Id && typed.ValueOf(line, VotesFor(grade)) is not (null or "0")
            );
            var valid = BallotCounts
                .Select(count => typed.ValueOf(line, count) ?? typed.SharedValueOf(count))
                .OfType<string>()
                .FirstOrDefault();
            if (!isSplit && valid is not null)
                yield return (SheetForm.Path(line, VotesFor(usual)), valid);
        }

        static string VotesFor(BallotGradeView grade) => FieldPath.Under(GradedFields.Votes, grade.Id);
    }

    /// <summary>Says which count at the head of the sheet cannot give the rows their votes, and why; null if all can.</summary>
    public static (string Field, Text Why)? FindInvalidCount(BulkCompletionView sheet, SheetForm typed)
    {
        if (typed.SharedValueOf(VoteSheetFields.Present) is null)
            return (VoteSheetFields.Present, new("Đồng chí ghi số có mặt trước.", "Enter the number present first."));
        var maxVoters = OpenLines(sheet).Max(MaxVotersOf);
        var invalidField = BallotCounts.LastOrDefault(count =>
            typed.SharedValueOf(count) is { } number && !IsPossible(number)
        );
        if (invalidField is null || maxVoters is null)
            return null;
        return (
            invalidField,
            new(
                $"Chỉ {maxVoters} đồng chí được tính để bỏ phiếu. Đồng chí ghi một số không quá {maxVoters}.",
                $"The number of eligible voters is {maxVoters}. Enter a number no higher than {maxVoters}."
            )
        );

        bool IsPossible(string number) => TypedNumber.ReadCount(number) <= maxVoters;
    }

    /// <summary>The row's base plus the members who are away, and who count only if they attend.</summary>
    private static int? MaxVotersOf(BulkLineView line)
    {
        var away = line.Field(VoteSheetFields.AlsoPresent)?.Fields?[0].Options?.Count ?? 0;
        return line.Field(GradedFields.Votes)?.Ballot?.Base + away;
    }

    private static IEnumerable<(BulkLineView Line, FieldView Field)> RequiredChoices(BulkCompletionView sheet) =>
        from line in OpenLines(sheet)
        from field in line.More
        where field is { Required: true, Type: FieldType.Choice, Options.Count: > 0 }
        select (line, field);

    private static IEnumerable<FieldView> PointColumns(BulkCompletionView sheet) =>
        sheet.Own.Where(column => column is { Required: true, ReadOnly: false, Scores.By: "total" });

    private static IEnumerable<BulkLineView> OpenLines(BulkCompletionView sheet) =>
        sheet.Lines.Where(line => line is { IsOpen: true, IsAlone: false });
}
