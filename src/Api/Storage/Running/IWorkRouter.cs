namespace Procedures.Api.Storage.Running;

/// <summary>Lets open work follow the people after a step has changed posts or the tree.</summary>
public interface IWorkRouter
{
    Task SoonAsync();
}
