using System.ComponentModel.DataAnnotations;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>The states of a cell in the rollout table: one group of procedures at one unit.</summary>
public static class RolloutStates
{
    public const string Off = "off",
        From = "from",
        On = "on";
}

/// <summary>A group of procedures at some units.</summary>
/// <param name="Group">the id of the group</param>
/// <param name="Units">
/// ids of organisations directly below the province, and the province's id for its own offices. Without it: all
/// units, also later ones
/// </param>
/// <param name="LaterUnits">units that are founded later get the same state</param>
public sealed record RolloutCell(string Group, IReadOnlyList<int>? Units = null, bool LaterUnits = false);

/// <summary>Gives some cells of the rollout table the same state.</summary>
/// <param name="To">off, from or on</param>
/// <param name="Day">the start date, for the state "from"</param>
/// <param name="FromNextPeriod">a month, quarter, year or round that has begun gets no case</param>
/// <param name="RestOff">all other cells are switched off</param>
/// <param name="Accept">the ids of the preview's assumed values that the caller has read and accepts</param>
public sealed record RolloutChange(
    [Required] IReadOnlyList<RolloutCell>? Cells,
    [Required] string? To,
    DateOnly? Day = null,
    bool FromNextPeriod = true,
    bool RestOff = false,
    IReadOnlyList<string>? Accept = null
)
{
    private const int MaxYearsAhead = 10;

    /// <summary>The cases of the running period open now instead of the next morning, even if their planned day has passed.</summary>
    public bool OpensAtOnce { get; init; }

    internal Refusal? Check(OrganisationDirectory directory, DateOnly today) =>
        CheckCells(directory, today) ?? CheckState(today);

    /// <summary>Converts the requested state to a switch. The change must have passed its check.</summary>
    internal UnitSwitch ToUnitSwitch(DateOnly today) =>
        To switch
        {
            RolloutStates.Off => UnitSwitch.Off,
            RolloutStates.From => new UnitSwitch(IsOn: true, Day).AsOf(today),
            _ => UnitSwitch.On,
        };

    private Refusal? CheckCells(OrganisationDirectory directory, DateOnly today)
    {
        if (Cells is null or [])
            return Refusal.ForField(
                "cells",
                "missing",
                new("Đề nghị chọn ít nhất một nhóm quy trình.", "Choose at least one group of procedures.")
            );
        if (Cells.Any(cell => Topic.All.All(group => group.Id != cell?.Group)))
            return Refusal.Invalid("cells", "Không có nhóm quy trình này.", "Group not found.");
        if (Cells.Any(cell => cell is { Units: [], LaterUnits: false }))
            return Refusal.ForField(
                "units",
                "missing",
                new("Đề nghị chọn ít nhất một đơn vị.", "Choose at least one unit.")
            );
        var known = RolloutSwitches.UnitsOn(today, directory).Select(unit => unit.Value);
        if (Cells.SelectMany(cell => cell.Units ?? []).Except(known).Any())
            return Refusal.Invalid(
                "units",
                "Chỉ chọn được cấp tỉnh và các tổ chức đảng trực thuộc tỉnh.",
                "Only the province and the organisations directly below it can be chosen."
            );
        return null;
    }

    private Refusal? CheckState(DateOnly today)
    {
        if (To is RolloutStates.Off or RolloutStates.On)
            return null;
        if (To != RolloutStates.From)
            return Refusal.Invalid(
                "to",
                "Đề nghị chọn Tắt, Từ ngày hoặc Bật ngay.",
                "Choose whether to switch off, switch on now or start on a date."
            );
        if (Day is not { } day || day > today.AddYears(MaxYearsAhead))
        {
            var example = Dates.Print(today.AddDays(1));
            return Refusal.Invalid(
                "day",
                $"Đề nghị nhập ngày bắt đầu, ví dụ {example}.",
                $"Enter the start date, such as {example}."
            );
        }
        return day < today ? RolloutCommands.DayInPast : null;
    }
}
