namespace Procedures.Running;

/// <summary>Steps that were secret until now are as open as their case.</summary>
public sealed record Disclosed(ImmutableArray<string> Steps) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Disclosed = (@case.Disclosed ?? []).Union(Steps),
        };
}
