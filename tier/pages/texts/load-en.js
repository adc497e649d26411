/** An agent's load, in the live view and in a transfer. */
export const staff = {
  load_full: "Full",
  load_room: "Room for {count}",
  load_has: "has {count}",
  load_spare_capacity: "free places: {count}",
};
