// Reads the conditions in the status of a live object.
import { type Json, list } from '../values/json';

export function conditionOf(object: Json, type: string): Json | undefined {
  return list(object?.status?.conditions).find((condition) => condition?.type === type);
}

export function hasCondition(object: Json, type: string): boolean {
  return conditionOf(object, type)?.status === 'True';
}
