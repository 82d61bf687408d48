using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>What is wrong with one duty in one unit.</summary>
/// <param name="Figure">the id of its column</param>
/// <param name="Words">the duty and the number: "12/19 chi bộ chưa ghi nhận họp từ tháng 10/2026"</param>
/// <param name="Detail">the cause, or how long it has lasted; it may be empty</param>
/// <param name="Address">the list behind the number</param>
internal sealed record UnitProblem(
    string Figure,
    Signal Signal,
    string Words,
    string Detail,
    string Button,
    string Address
)
{
    public NewsLine AsNewsOf(OrganisationId unit, ViewContext context) =>
        new(Signal, $"{context.Organisation(unit).Name}: {Words}", Detail, Button, Address);
}
