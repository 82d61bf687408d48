using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Workflows.Tests.Organisations;

public class KnownDayTests
{
    private static readonly MemberRecord Old = new(
        new PersonId(9),
        "Trần Văn Mẫu 0009",
        new(1961, 1, 1),
        "male",
        "kinh",
        MemberStates.Official,
        new OrganisationId(6),
        new(1988, 4, 1)
    );

    [Fact]
    public void An_older_record_without_a_precision_has_exact_dates()
    {
        var read = JsonSerializer.Deserialize<MemberRecord>(
            """{"id":9,"name":"Trần Văn Mẫu 0009","birthDate":"1961-01-01","sex":"male","ethnicity":"kinh","state":"official","cell":6,"joinDate":"1988-04-01"}""",
            CaseJson.Options
        )!;

        read.ShouldBe(Old);
        read.Born.ToString().ShouldBe("01/01/1961");
        JsonSerializer.Serialize(read, CaseJson.Options).ShouldNotContain("nown");
    }

    [Fact]
    public void A_partial_date_is_stored_and_printed_as_partial()
    {
        var known = Old with { BirthKnown = KnownPart.Year, JoinKnown = KnownPart.Month };
        var json = JsonSerializer.Serialize(known, CaseJson.Options);

        json.ShouldContain("\"birthKnown\":\"year\"");
        JsonSerializer.Deserialize<MemberRecord>(json, CaseJson.Options).ShouldBe(known);
        (known.Born.ToString(), known.Joined.ToString()).ShouldBe(("1961", "4/1988"));
    }

    [Fact]
    public void A_year_alone_is_printed_but_gives_conditions_no_date()
    {
        var facts = SubjectFacts.From(Old with { BirthKnown = KnownPart.Year });

        Value.Of(facts.Born).Day.ShouldBeNull();
        Value.Of(facts.Born).Print().ShouldBe("1961");
        Value.Of(facts.Joined).Day.ShouldBe(new DateOnly(1988, 4, 1));
    }

    [Fact]
    public void An_applicant_who_types_a_full_date_of_birth_completes_the_register()
    {
        var known = Old with { State = MemberStates.Sympathiser, BirthKnown = KnownPart.Year, JoinDate = null };

        new PersonBecameApplicant(new(2026, 12, 17), known.Cell, BirthDate: new(1961, 9, 25))
            .Apply(known)
            .Born.ToString()
            .ShouldBe("25/09/1961");
        new PersonBecameApplicant(new(2026, 12, 17), known.Cell).Apply(known).Born.ToString().ShouldBe("1961");
    }
}
