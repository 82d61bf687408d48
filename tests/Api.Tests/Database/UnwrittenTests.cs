using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Tests.Database;

public sealed class UnwrittenTests
{
    [Fact]
    public void Unwritten_openings_affect_only_facts_about_their_own_cases()
    {
        OpenCase[] openings =
        [
            .. Enumerable
                .Range(1, 2)
                .Select(person => new OpenCase(
                    CaseIds.New(),
                    DemoProvince.MainCell,
                    new Subject(Subject.Member, new PersonId(person), null, ""),
                    CaseJson.Empty
                )
                {
                    By = Actor.Clock,
                }),
        ];

        var unwritten = UnwrittenChanges.Combine([
            .. openings.Select(opening => UnwrittenChanges.From("rating", [opening])),
        ]);

        openings.ShouldAllBe(opening =>
            unwritten.Changes(new OtherCaseFact(opening.Id))
            && unwritten.Changes(Earlier("rating", opening.Subject.Person!.Value))
        );
        unwritten.Changes(new WaitingFact("rating", "review", new PersonId(3), CaseIds.New())).ShouldBeTrue();
        FactKey[] others =
        [
            new OtherCaseFact(CaseIds.New()),
            Earlier("rating", new PersonId(3)),
            Earlier("leave", new PersonId(1)),
            new MemberFact(new PersonId(1), new(2026, 1, 5)),
        ];
        others.ShouldAllBe(key => !unwritten.Changes(key));
    }

    private static EarlierCasesFact Earlier(string procedure, PersonId person) =>
        new(procedure, person, null, CaseIds.New(), null);
}
