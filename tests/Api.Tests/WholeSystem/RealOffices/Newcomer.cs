using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>
/// Fills in one form without examples, and without knowing its workflow. A newcomer answers what the page shows and demands,
/// leaves alone what is filled in already, and corrects what an error points at.
/// </summary>
internal sealed partial class Newcomer(Screen page, DateOnly today)
{
    private readonly HashSet<string> answered = [];
    private readonly HashSet<(string Field, string Value)> refused = [];

    /// <summary>A selector for the inputs that stay empty; null: none.</summary>
    public string? Skips { get; init; }

    public async Task FillAsync()
    {
        page.TypeAll("[name='f.allInFavour']", "true");
        if (page.Find("[data-fill]") is { } usual && answered.Add(usual.GetAttribute("value")!))
            await page.PressAsync(usual);
        do
        {
            while (NextQuestion() is { } question)
                await AnswerAsync(question);
            page.TypeAll(".paper-line.lacking [type=checkbox]", "checked");
            // answers may bring further questions
            if (page.Find("noscript button[value=recheck]") is { } recheck)
                await page.PressAsync(recheck);
        } while (NextQuestion() is not null);
    }

    public async Task CorrectAsync()
    {
        var errors = page.All(".errors a[href*='#']").DistinctBy(link => link.GetAttribute("href")).ToArray();
        // the errors of a check page lead back to the form
        if (errors.FirstOrDefault()?.GetAttribute("href") is ['/', ..] form)
            await page.OpenAsync(form);
        foreach (var error in errors)
        {
            var id = error.GetAttribute("href")!.Split('#')[1];
            if (page.Find($"[id='{id}']") is { } field)
                await CorrectAsync(field, Screen.Words(error));
        }
        await FillAsync();
    }

    private Question? NextQuestion() =>
        Question
            .On(page)
            .FirstOrDefault(question =>
                !answered.Contains(question.Name)
                && question.Value.Length == 0
                && question.IsRequired
                && !IsSpare(question)
                && (Skips is null || !question.Input.Matches(Skips))
            );

    /// <summary>A short list always shows one more line than is filled in.</summary>
    private static bool IsSpare(Question question) => question.Input.Matches(".short-list select ~ select");

    private async Task CorrectAsync(IElement field, string error)
    {
        var questions = Question.On(page).Where(question => field.Contains(question.Input)).ToArray();
        var empty = questions
            .Where(question => question.Value.Length == 0 && (question.IsRequired || question.IsInRowOfPerson))
            .ToArray();
        if (empty.Length > 0)
        {
            // a search loads the page again
            foreach (var name in empty.Select(question => question.Name))
                await AnswerAsync(Question.On(page).First(question => question.Name == name));
        }
        else if (questions.FirstOrDefault(question => BoxesNamedIn(error, question).Any()) is { } boxes)
            page.Type(boxes.Name, [.. page.ValuesOf(boxes.Name), .. BoxesNamedIn(error, boxes)]);
        else if (field.QuerySelector("button[value^='add-row:']") is { } addRow)
            await page.PressAsync(addRow);
        else if (questions is [var invalidQuestion, ..])
        {
            refused.Add((invalidQuestion.Name, invalidQuestion.Value));
            await AnswerAsync(invalidQuestion, error);
        }
    }

    /// <summary>The unticked boxes that an error lists.</summary>
    private IEnumerable<string> BoxesNamedIn(string error, Question question)
    {
        if (!question.Input.Matches("[type=checkbox]"))
            return [];
        var listed = error.Split([':', ',', '.'], StringSplitOptions.TrimEntries);
        var named = question.Options.Where(option => listed.Contains(option.Words));
        return named.Select(option => option.Value).Except(page.ValuesOf(question.Name));
    }

    private async Task AnswerAsync(Question question, string error = "")
    {
        answered.Add(question.Name);
        var known = KnownFacts.AnswerTo(question, page, today);
        if (question.SearchButton is { } search)
            await SearchAsync(question, search, known);
        else if (question.IsChoice && known != "")
            page.Type(question.Name, Choose(question, question.Options, known, ChosenElsewhere(question)));
        else
        {
            var candidates = Guesses(question, error).Prepend(known).OfType<string>();
            page.Type(
                question.Name,
                candidates.FirstOrDefault(value => !refused.Contains((question.Name, value)), question.Value)
            );
        }
    }

    private async Task SearchAsync(Question question, IElement search, string? known)
    {
        var alreadyChosen = ChosenElsewhere(question);
        await page.PressAsync(search);
        if ((known is not null || page.Find("[name=id]") is null) && page.Type("q", known ?? "Mẫu"))
            await page.PressAsync(page.Find("[role=search] button")!);
        var found = page.All("[name=id]").Select(row => (row.GetAttribute("value")!, Screen.Words(row.ParentElement!)));
        if (page.Type("id", Choose(question, found, known, alreadyChosen)))
            await page.PressAsync(page.Find(".stay button")!);
        else
            await page.OpenAsync(page.Find("a.back")!.GetAttribute("href")!);
    }

    private string Choose(
        Question question,
        IEnumerable<(string Value, string Words)> options,
        string? known,
        string[] alreadyChosen
    ) =>
        options
            .Where(option => !refused.Contains((question.Name, option.Value)))
            .OrderByDescending(option => known is not null && option.Words.StartsWith(known, StringComparison.Ordinal))
            .ThenBy(option => alreadyChosen.Contains(option.Value))
            .Select(option => option.Value)
            .FirstOrDefault("");

    /// <summary>The people and organisations that the fields beside it name. Two sponsors are two people.</summary>
    private string[] ChosenElsewhere(Question question) =>
        [
            .. Question
                .On(page)
                .Where(other => other.Name != question.Name && other.Group == question.Group && !other.IsNumber)
                .Select(other => other.Value)
                .Where(value => int.TryParse(value, out _)),
        ];

    /// <summary>An error often names the limit that was passed.</summary>
    private IEnumerable<string> Guesses(Question question, string error)
    {
        if (question.IsDate)
            return PageDates.In(error).Reverse().Append(today).Select(PageDates.Write);
        if (question.IsNumber)
            return Number()
                .Matches(error)
                .Select(number => number.Value)
                .Reverse()
                .Prepend(Counting.Of(question, page));
        return [$"Mẫu {answered.Count}"];
    }

    [GeneratedRegex(@"\d+")]
    private static partial Regex Number();
}
