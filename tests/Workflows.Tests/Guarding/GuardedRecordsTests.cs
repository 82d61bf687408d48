using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Guarding;

public sealed class GuardedRecordsTests
{
    [Theory]
    [InlineData("\"records.plan.title\"", true)]
    [InlineData("""{ "records": "tenure", "give": "count" }""", true)]
    [InlineData("""{ "records": "regulation", "give": "count" }""", false)]
    public void A_workflow_that_reads_a_restricted_kind_needs_a_second_person(string term, bool isGuarded)
    {
        var shipped = File.ReadAllText(Path.Combine(Shipped.Folder, "cell-profile", "workflow.json"));
        var changed = shipped.Replace("\"previous.profile.meetingDay\"", term, StringComparison.Ordinal);

        GuardedRecords.AreUsedBy(WorkflowDocument.Parse(changed), Shipped.Tables.Rules).ShouldBe(isGuarded);
    }
}
