using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Rules;

/// <param name="Meaning">what the clause says</param>
/// <param name="Rule">the rule whose override answers the question; null: there is none</param>
public sealed record OpenQuestionView(string Regulation, string Clause, string Meaning, string Question, string? Rule);

/// <summary>Lists what the regulations leave open, so that only the office can answer it.</summary>
[Singleton]
public sealed class OpenQuestions(ShippedFiles shipped)
{
    private readonly Lazy<RegulationClause[]> clauses = new(() =>
        [.. RegulationClause.ReadAll(shipped.Folder).Where(clause => clause.Question is not null)]
    );

    public Text? AnsweredBy(string rule) =>
        clauses.Value.FirstOrDefault(clause => clause.Rule == rule)?.Question is { } question
            ? new(question.Vi, question.En)
            : null;

    public IReadOnlyList<OpenQuestionView> List(Language language) =>
        [
            .. clauses.Value.Select(clause => new OpenQuestionView(
                clause.Regulation,
                clause.Clause,
                new Text(clause.Vi, clause.En).In(language),
                new Text(clause.Question!.Vi, clause.Question.En).In(language),
                clause.Rule
            )),
        ];
}
