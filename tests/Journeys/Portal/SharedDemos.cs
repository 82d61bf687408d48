namespace Procedures.Journeys.Portal;

// The classes of a collection share one demo, and their journeys run one after the other in any order.
// There are several collections, so that journeys still run side by side.

/// <summary>Each journey starts its own cases in the main cell, and may process them through the cell's vote.</summary>
[CollectionDefinition, StartsFirst]
public sealed class WithOwnCases : ICollectionFixture<DemoApp>;

/// <summary>Few cases are opened here, so an inbox stays short. A changed rule or template begins years later.</summary>
[CollectionDefinition, StartsFirst]
public sealed class WithShortInboxes : ICollectionFixture<DemoApp>;

/// <summary>Each journey draws or imports its own procedure. Admission and discipline stay as shipped.</summary>
[CollectionDefinition, StartsFirst]
public sealed class WithOwnWorkflows : ICollectionFixture<DemoApp>;

/// <summary>Each journey edits the draft of a new procedure. No shipped procedure gets a draft.</summary>
[CollectionDefinition, StartsFirst]
public sealed class WithOwnDrafts : ICollectionFixture<DemoApp>;
