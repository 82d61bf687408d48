using System.Text;
using System.Text.RegularExpressions;
using Procedures.Api.Storage.Rules;
using Procedures.Rules;
using Procedures.Simulation;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Manual;

/// <summary>The rows of workflows/regulations/clauses, and the reference page that is made from them.</summary>
public sealed class RegulationClauseTests
{
    private static readonly RegulationClause[] Rows = [.. RegulationClause.ReadAll(Repository.Workflows)];
    private static readonly ShippedFiles Files = new(Repository.Workflows, Province: null);

    [Fact]
    public void A_row_has_its_meaning_in_both_languages_and_exactly_one_answer()
    {
        Rows.ShouldNotBeEmpty();
        Rows.Where(row => !IsComplete(row)).Select(NameOf).ShouldBeEmpty();

        static bool IsComplete(RegulationClause row)
        {
            object?[] answers = [row.Scenario, row.NotCovered, row.Question];
            var reason = row.NotCovered ?? row.Question ?? row.Leaves;
            string?[] texts = reason is null ? [row.Vi, row.En] : [row.Vi, row.En, reason.Vi, reason.En];
            return answers.Count(answer => answer is not null) == 1
                && !texts.Any(string.IsNullOrWhiteSpace)
                && texts.Distinct().Count() == texts.Length;
        }
    }

    [Fact]
    public void A_proved_row_names_cases_of_its_scenario_that_expect_what_it_claims()
    {
        var faults =
            from scenario in Rows.Where(row => row.Scenario is not null).GroupBy(row => row.Scenario!)
            let all = Scenario.Read(File.ReadAllText(Path.Combine(Repository.Workflows, PathOf(scenario.Key)))).Cases
            from row in scenario
            let cases = all.Where(variant => row.Cases.Contains(variant.Name)).ToArray()
            let expectations = cases
                .SelectMany(variant => variant.Steps)
                .Select(step => step.Expect)
                .OfType<ScenarioExpectation>()
            where cases.Length != row.Cases.Length || !expectations.Any(expected => Shows(expected, row.Shows))
            select $"{NameOf(row)}: {row.Shows} in {row.Scenario}";

        faults.ShouldBeEmpty();

        static bool Shows(ScenarioExpectation expected, ClauseProof? proof) =>
            proof switch
            {
                ClauseProof.Refusal => expected.Refused is not null || expected.Offers is not null,
                ClauseProof.Threshold => (expected.Outcome ?? expected.Explains ?? (object?)expected.Base) is not null,
                ClauseProof.Deadline => expected.Deadline is not null,
                ClauseProof.Effect or ClauseProof.Permission => expected.Refused is null,
                null => false,
            };
    }

    [Fact]
    public void A_row_that_requires_forbids_or_limits_is_not_proved_as_a_permission() =>
        Rows.Where(row => row.Shows == ClauseProof.Permission)
            .Where(row =>
                Regex.IsMatch(row.En, @"\b(must|needs?|requires?|only|never|cannot|may not|at (most|least)|within)\b")
            )
            .Select(NameOf)
            .ShouldBeEmpty();

    [Fact]
    public void Every_rule_that_a_row_names_exists() =>
        Rows.Select(row => row.Rule).OfType<string>().Where(rule => !Files.Shipped.Rules.IsKnown(rule)).ShouldBeEmpty();

    [Fact]
    public void A_value_from_a_text_that_was_read_is_confirmed_only_while_that_text_was_in_force()
    {
        var texts = Rows.Select(row => row.Regulation).ToHashSet();
        var confirmed = Files
            .Shipped.Rules.All.Where(value =>
                value.State == Confidence.Confirmed && texts.Contains(value.Basis!.Number)
            )
            .ToArray();

        confirmed.ShouldNotBeEmpty();
        confirmed
            .Where(value =>
                !IsInForce(value.Basis!, value.From) || value.To is not { } to || !IsInForce(value.Basis!, to)
            )
            .Select(value => $"{value.Id} from {value.From:O}")
            .ShouldBeEmpty();

        static bool IsInForce(LegalBasis basis, DateOnly day) =>
            Files.Shipped.Regulations.FindInForce(text => text.Number == basis.Number, day)?.Number == basis.Number;
    }

    [Fact]
    public void The_reference_page_is_that_of_the_rows()
    {
        var file = Path.Combine(Repository.Root, "docs", "reference", "regulations.md");
        var page = Page();
        if (Environment.GetEnvironmentVariable("UPDATE_EXAMPLES") == "1")
            File.WriteAllText(file, page);

        (File.ReadAllText(file) == page).ShouldBeTrue("Renew the page: UPDATE_EXAMPLES=1 ./test RegulationClauseTests");
    }

    private static string Page()
    {
        var texts = Rows.GroupBy(row => row.Regulation).ToArray();
        var page = new StringBuilder(Introduction);
        page.Append(
            "\n\n| Text | Rows | Proved | Proved in part | Not covered | Questions |\n|---|--:|--:|--:|--:|--:|\n"
        );
        foreach (var text in texts)
        {
            var proved = text.Count(row => row.Scenario is not null);
            var partly = text.Count(row => row.Leaves is not null);
            var questions = text.Count(row => row.Question is not null);
            page.Append(
                $"| {text.Key} | {text.Count()} | {proved - partly} | {partly} | {text.Count() - proved - questions} | {questions} |\n"
            );
        }
        foreach (var text in texts)
        {
            page.Append($"\n## {text.Key}\n\n| Clause | What it says | In the product |\n|---|---|---|\n");
            foreach (var row in text)
                page.Append($"| {row.Clause} | {row.En} | {AnswerOf(row)} |\n");
        }
        return page.ToString();
    }

    private static string AnswerOf(RegulationClause row) =>
        row switch
        {
            { Scenario: { } name } => $"{row.Shows}: [{name}](../../workflows/{PathOf(name)})"
                + (row.Leaves is { } rest ? $". **In part.** {rest.En}" : ""),
            { NotCovered: { } reason } => $"**Not covered.** {reason.En}",
            _ => $"**Question.** {row.Question?.En}",
        };

    private static string PathOf(string scenario) => scenario.Replace("/", "/scenarios/") + ".json";

    private static string NameOf(RegulationClause row) => $"{row.Regulation}, {row.Clause}";

    private const string Introduction = """
        # The regulations, clause by clause

        This page lists each clause of three texts that sets a number, a vote's base, a competence, a step or a paper's content.
        A row names the [scenario](scenario-format.md) that proves the clause, says why it is not covered, or asks the office a question.
        Where a clause requires or forbids, the scenario shows the *refusal*, the *threshold* at its boundary, the *deadline*, or an *effect* that nobody can skip. Otherwise it shows a *permission*. A row that is proved in part says what it leaves out.
        [Changing rules](../administrators/rules.md#which-texts-were-read) says when each text applied, and what holds today.

        The rows are a model's reading, in our own words. Where a row and the text differ, the text is right.
        The page is generated from [`workflows/regulations/clauses`](../../workflows/regulations/clauses) by `UPDATE_EXAMPLES=1 ./test RegulationClauseTests`.
        """;
}
